package io.chronik.search.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.protocol.Json;
import io.chronik.search.message.SearchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Any request gets a result or a client error.
@Tag("slow")
class RequestFuzzTest {
    private static final int RUNS = 400 * Integer.getInteger("test.scale", 1);
    private static final IndexedTopics TOPICS = QueriesTest.orders();

    private static final List<JsonNode> REQUESTS =
            Stream.of("""
            {'query':{'bool':{'must':[{'match':{'note':{'query':'card twice','fuzziness':1,'prefix_length':1,'boost':2,
              'minimum_should_match':1}}}],'should':[{'match_phrase':{'note':{'query':'card rare','slop':2}}},
              {'prefix':{'ref':{'value':'o','case_insensitive':true}}},{'terms':{'id':[1,2]}},{'ids':{'values':['0-1']}},
              {'multi_match':{'query':'ann','fields':['user.*^2'],'tie_breaker':0.3}}],'minimum_should_match':0,
              'must_not':{'term':{'country':'x'}},'filter':{'exists':{'field':'id'}}}},'from':0,'size':3,
             'highlight':{'fields':{'*':{'fragment_size':9,'no_match_size':5,'number_of_fragments':2}}},
             '_source':{'includes':['user.*']},'track_total_hits':2,'timeout':'1s'}""", """
            {'query':{'range':{'at':{'gte':'now-1y/d','lt':'2027-01-01','time_zone':'Europe/Berlin','format':'yyyy-MM-dd'}}},
             'sort':[{'amount':{'order':'desc','missing':1}},{'at':{'format':'yyyy'}},'country','_score','_doc'],
             'search_after':[11,'2020','A',1,0]}""", """
            {'aggs':{'a':{'terms':{'field':'country','size':2,'missing':'x','order':{'m':'asc'}},'aggs':{
              'm':{'avg':{'field':'amount','missing':1}},'c':{'cardinality':{'field':'tags'}},
              'r':{'range':{'field':'id','ranges':[{'from':1,'to':2}]}}}},'s':{'stats':{'field':'at'}},
              'h':{'date_histogram':{'field':'at','calendar_interval':'year','offset':'1h','time_zone':'Europe/Berlin',
                'min_doc_count':0,'format':'yyyy','missing':'2020','extended_bounds':{'min':0,'max':'now'}}}}}""", """
            {'retriever':{'rrf':{'rank_constant':1,'rank_window_size':10,'filter':{'exists':{'field':'id'}},'retrievers':[
              {'standard':{'query':{'query_string':{'query':'card','default_field':'note','boost':1}}}},
              {'knn':{'field':'v','query_vector':[1,2],'k':1,'num_candidates':5,'similarity':0,'boost':1}}]}}}""").map(IndexedTopics::json).toList();

    private static final JsonNode VALUES = IndexedTopics.json("""
            [null,true,0,-0.0,-1,1,0.5,1000000,2147483647,9223372036854775807,-9223372036854775808,1e300,'1e999','-1e999',
             '1e-999','',' ','*','x','_id','_index','_score','_doc','_key','v','id','amount','paid','at','note','tags.keyword',
             'now+999999999y','now/w','999999999d','-999999999d','0s','0000','+18:00','[[','ppy','-100%','\\ud800','a^-1',
             [],[[]],[null],{},{'':{}},{'match_all':{}}]""");

    private static final List<String> TOKENS = List.of(
            "(",
            ")",
            "\"",
            "\\",
            ":",
            "*",
            "?",
            "~",
            "^",
            "[",
            "]",
            "{",
            "}",
            " TO ",
            " ",
            " ",
            "AND",
            "OR",
            "NOT",
            "+",
            "-",
            "!",
            "|",
            "&&",
            "/",
            "<",
            ">=",
            "card",
            "the",
            "id",
            "at",
            "v",
            "_exists_",
            "2",
            "999999",
            "now",
            "\ud83d",
            "é");

    @Test
    void changedRequestsNeverFail() {
        int served = 0;
        for (JsonNode request : REQUESTS)
            assertThat(status(request.toString())).as("%s", request).isEqualTo(200);
        for (int seed = 0; seed < RUNS; seed++) {
            Random random = new Random(seed);
            JsonNode request = REQUESTS.get(random.nextInt(REQUESTS.size())).deepCopy();
            for (int changes = 1 + random.nextInt(2); changes > 0; changes--) change(request, random);
            if (status(request.toString()) == 200) served++;
        }
        assertThat(served).isBetween(RUNS / 20, RUNS * 19 / 20);
    }

    @Test
    void queryStringsNeverFailAndSimpleOnesAreNeverRejected() {
        for (int seed = 0; seed < RUNS; seed++) {
            Random random = new Random(seed);
            String text = random.ints(random.nextInt(10), 0, TOKENS.size())
                    .mapToObj(TOKENS::get)
                    .collect(Collectors.joining());
            var options = Map.of("query", text, "default_operator", random.nextBoolean() ? "and" : "or");
            status(Json.line(Map.of("query", Map.of("query_string", options), "highlight", Map.of())));
            assertThat(status(Json.line(Map.of("query", Map.of("simple_query_string", options)))))
                    .as(text)
                    .isEqualTo(200);
        }
    }

    private static int status(String body) {
        SearchResponse.Reply reply;
        try {
            reply = TOPICS.reply(body, "orders");
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(body, e);
        }
        assertThat(reply.status()).as(body).isIn(200, 400);
        assertThat(IndexedTopics.parse(reply.json()).has(reply.status() == 200 ? "hits" : "error"))
                .isTrue();
        return reply.status();
    }

    private static void change(JsonNode request, Random random) {
        List<Consumer<JsonNode>> places = new ArrayList<>();
        collect(request, places);
        places.get(random.nextInt(places.size()))
                .accept(VALUES.get(random.nextInt(VALUES.size())).deepCopy());
    }

    private static void collect(JsonNode node, List<Consumer<JsonNode>> places) {
        if (node instanceof ObjectNode object) {
            object.forEachEntry((name, member) -> {
                places.add(value -> object.set(name, value));
                if (List.of("note", "ref", "id", "country", "at", "amount").contains(name))
                    places.add(value -> object.set(value.asText(), object.remove(name)));
            });
        } else if (node instanceof ArrayNode array) {
            IntStream.range(0, array.size()).forEach(index -> places.add(value -> array.set(index, value)));
        }
        node.forEach(child -> collect(child, places));
    }
}
