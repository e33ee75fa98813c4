package io.chronik.search.query;

import static io.chronik.search.query.IndexedTopics.keys;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.Json;
import io.chronik.search.mapping.VectorField;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueriesTest {
    private static final IndexedTopics TOPICS = orders();

    static IndexedTopics orders() {
        IndexedTopics topics = new IndexedTopics();
        IndexedTopics.Topic orders = topics.create("orders", "english", Optional.of(new VectorField("v", 2, "cosine")));
        orders.add("k1", """
                {'id':4711,'ref':'ORD-4711','country':'DE','amount':10,'paid':true,'at':'2026-03-10T11:30:00Z',
                 'note':'The card was declined twice','user':{'name':'Ann Lee'},'tags':['new','gift wrap'],'v':[1,0]}""");
        orders.add("k2", """
                {'id':9007199254740993,'ref':'ORD-12','country':'IT','amount':10.5,'paid':false,'at':'2026-03-09T23:30:00Z',
                 'note':'Declining cards is rare','user':{'name':'Bob'},'v':[0,1]}""");
        orders.endSegment();
        orders.add(
                "k3", "{'id':9007199254740992,'country':'US','amount':'unknown','at':'2025-12-31','note':'shipped'}");
        orders.add("k4", "plain text about a card");
        return topics;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            {'match_all':{}} # k1 k2 k3 k4
            {'match_none':{}} #
            {'match':{'note':'CARDS shipping'}} # k1 k2 k3
            {'match':{'note':{'query':'card twice','operator':'AND'}}} # k1
            {'match':{'note':{'query':'card twice nowhere','operator':'and'}}} #
            {'match':{'note':{'query':'card rare nowhere','minimum_should_match':'67%'}}} # k2
            {'match':{'note':{'query':'twyce','fuzziness':'AUTO'}}} # k1
            {'match':{'id':'4711'}} # k1
            {'match':{'id':{'query':'x','lenient':true}}} #
            {'match':{'country.keyword':'IT'}} # k2
            {'match':{'nowhere':'x'}} #
            {'match_phrase':{'note':'card was declined'}} # k1
            {'match_phrase':{'note':'card declined'}} #
            {'match_phrase':{'note':{'query':'card declined','slop':1}}} # k1
            {'match_phrase':{'tags':'new gift'}} #
            {'multi_match':{'query':'card'}} # k1 k2 k4
            {'multi_match':{'query':'bob shipped','fields':['user.*','note^2']}} # k2 k3
            {'multi_match':{'query':'ann lee','type':'phrase'}} # k1
            {'multi_match':{'query':'1'}} #
            {'term':{'country':'DE'}} # k1
            {'term':{'country':'de'}} # k1
            {'term':{'country.keyword':'de'}} #
            {'term':{'country.keyword':{'value':'de','case_insensitive':true}}} # k1
            {'term':{'country':'IT'}} # k2
            {'term':{'user.name.keyword':'Ann'}} #
            {'term':{'tags.keyword':'gift wrap'}} # k1
            {'term':{'id':9007199254740993}} # k2
            {'term':{'amount':10.0}} # k1
            {'term':{'amount':'unknown'}} # k3
            {'term':{'paid':false}} # k2
            {'term':{'at':'2026-03-09'}} # k2
            {'term':{'_key':'k4'}} # k4
            {'term':{'_id':'0-1'}} # k2
            {'term':{'_index':'other'}} #
            {'terms':{'country.keyword':['DE','US','FR']}} # k1 k3
            {'terms':{'amount':[10.5,10,'unknown']}} # k1 k2 k3
            {'terms':{'id':[]}} #
            {'range':{'amount':{'gt':10}}} # k2
            {'range':{'amount':{'gte':9.5,'lt':10.5}}} # k1
            {'range':{'id':{'gt':9007199254740992,'lt':1e300}}} # k2
            {'range':{'at':{'gte':'now-1h'}}} # k1
            {'range':{'at':{'lte':'now-1d/d'}}} # k2 k3
            {'range':{'at':{'lt':'now-1d/d'}}} # k3
            {'range':{'at':{'gt':'2026-03-09'}}} # k1
            {'range':{'at':{'gte':'2026-03-10','time_zone':'Europe/Berlin'}}} # k1 k2
            {'range':{'at':{'lt':'2026-02-01||-1M'}}} # k3
            {'range':{'at':{'gte':'10.03.2026','format':'dd.MM.yyyy'}}} # k1
            {'range':{'at':{'gte':'2026-03-10T13:00:00.000+02:00'}}} # k1
            {'range':{'_timestamp':{'gte':1773144000000}}} # k1 k2 k3 k4
            {'range':{'_timestamp':{'gt':1773144000,'format':'epoch_second'}}} #
            {'range':{'_offset':{'gte':2,'lt':null}}} # k3 k4
            {'range':{'country':{'gt':'DE','lte':'IT'}}} # k2
            {'prefix':{'note':'ship'}} # k3
            {'prefix':{'ref.keyword':'ORD-4'}} # k1
            {'prefix':{'ref.keyword':'*'}} #
            {'exists':{'field':'user'}} # k1 k2
            {'exists':{'field':'amount'}} # k1 k2 k3
            {'exists':{'field':'v'}} # k1 k2
            {'ids':{'values':['0-0','0-3','1-1','x']}} # k1 k4
            {'bool':{}} # k1 k2 k3 k4
            {'bool':{'must_not':{'term':{'paid':true}}}} # k2 k3 k4
            {'bool':{'filter':[{'exists':{'field':'id'}}],'should':{'term':{'paid':true}}}} # k1 k2 k3
            {'bool':{'should':[{'term':{'paid':true}},{'match':{'note':'card'}}],'minimum_should_match':2}} # k1
            {'bool':{'must':{'knn':{'query_vector':[1,9],'k':1}}}} # k2
            {'query_string':{'query':'ann card','default_operator':'AND'}} # k1
            {'query_string':{'query':'card','default_field':'_value'}} # k4
            {'simple_query_string':{'query':'card -twice -plain'}} # k2
            {'simple_query_string':{'query':'(card + rare) | ship*'}} # k2 k3
            {'simple_query_string':{'query':')) + \\"declined twice'}} # k1
            """)
    void clauseMatches(String query, @Nullable String expected) {
        assertThat(String.join(" ", keys(TOPICS.search("{'sort':'_key','query':" + query + "}", "orders"))))
                .isEqualTo(Objects.toString(expected, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', textBlock = """
            4711 # k1
            where is order 4711? # k1
            * # k1 k2 k3 k4
            *:* # k1 k2 k3 k4
            tags:* # k1
            _exists_:user # k1 k2
            the AND card AND rare # k2
            card AND twice OR shipped # k1 k3
            shipped || card && twice # k1 k3
            card NOT twice # k2 k4
            card AND NOT (twice OR plain) # k2
            twice OR NOT card # k1 k3
            -card # k3
            +card rare # k1 k2 k4
            shipped - rare # k2 k3
            note:(twice shipped) # k1 k3
            user.name:"Ann Lee"^2 # k1
            "card declined"~1 # k1
            twyce~ # k1
            SHI* # k3
            ref:ord-47* # k1
            tw?ce # k1
            amount:>10 # k2
            amount:[10 TO 10.5} # k1
            at:[2026-03-10T00:00:00Z TO *] # k1
            at:2026-03-10T11:30:00Z # k1
            at:<now-1M # k3
            paid:false # k2
            country.keyword:IT # k2
            ref:"ORD-12" # k2
            card\\/twice # k1 k2 k4
            """)
    void queryStringMatches(String text, String expected) {
        var body = Map.of("sort", "_key", "query", Map.of("query_string", Map.of("query", text)));
        assertThat(String.join(" ", keys(TOPICS.search(Json.line(body), "orders"))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            { # not valid JSON at line 1
            [] # [request] must be an object
            {'size':1,'size':2} # Duplicate field
            {'collapse':{}} # does not support [collapse]
            {'query':{'geo_distance':{}}} # parsing_exception Unknown query [geo_distance]
            {'query':{'bool':{'filter':[{'regexp':{}}]}}} # Unknown query [regexp]
            {'query':{'match':{'note':{'query':'x','analyser':'y'}}}} # [match] does not support [analyser]
            {'query':{'match':{'a':'x','b':'y'}}} # exactly one field, but has [a, b]
            {'query':{'multi_match':{'query':'x','type':'cross_fields'}}} # does not support [cross_fields]
            {'query':{'term':{'id':'abc'}}} # [id] of the topic [orders] holds numbers
            {'query':{'terms':{'id':{'index':'x'}}}} # must be an array
            {'query':{'range':{'at':{'gte':'now','lt':'tomorrow'}}}} # holds dates, so this query cannot search it for [tomorrow]
            {'query':{'range':{'at':{'gte':'now','time_zone':'Mars'}}}} # [Mars]
            {'query':{'query_string':{'query':'(a b'}}} # at character 5: a closing parenthesis is missing
            {'query':{'query_string':{'query':'a AND'}}} # need a term on each side
            {'query':{'query_string':{'query':'note:/ca.*/'}}} # regular expressions are not supported
            {'from':9995} # must be at most 10000, but is 10005
            {'size':-1} # [size] must be an integer from 0
            {'sort':'nowhere'} # No mapping found for [nowhere]
            {'sort':[{'id':{'nested':{}}}]} # does not support [nested]
            {'sort':'id','search_after':[1,2]} # has 2 values, but [sort] has 1
            {'highlight':{'type':'fvh'}} # does not support [type]
            {'aggs':{'a':{'geo_bounds':{}}}} # Unknown aggregation type [geo_bounds]
            {'aggs':{'a':{'sum':{'script':'1'}}}} # [sum] does not support [script]
            {'aggs':{'a':{'avg':{'field':'note'}}}} # [note] holds strings
            {'aggs':{'a':{'terms':{'field':'id','order':{'b':'asc'}}}}} # Cannot order buckets by [b]
            {'aggs':{'a':{'date_histogram':{'field':'at','fixed_interval':'1ms'}}}} # too_many_buckets_exception
            {'knn':{'query_vector':[1,2,3]}} # it has 3 dimensions, and the index has 2
            {'knn':{'query_vector':[0,0]}} # all zeros
            {'knn':{'field':'note','query_vector':[1,2]}} # [note] holds no vectors
            {'knn':{'query_vector':[1,2],'k':5,'num_candidates':4}} # cannot be less than [k]
            {'query':{'match_all':{}},'rank':{'rrf':{}}} # at least two rankings
            {'timeout':'soon'} # [soon]
            """)
    void badRequestIsRejectedByName(String body, String reason) {
        assertThat(TOPICS.error(body, "orders")).startsWith("400 ").contains(reason);
        assertThat(TOPICS.openViews).isZero();
    }

    @Test
    void depthAndClausesAreLimited() {
        String deep = "{'bool':{'must':".repeat(30) + "{'match_all':{}}" + "}}".repeat(30);
        assertThat(TOPICS.error("{'query':" + deep + "}", "orders")).contains("at most 30 levels");
        assertThat(TOPICS.error("{'query':{'match':{'note':'" + "card ".repeat(5_000) + "'}}}", "orders"))
                .startsWith("400 too_many_clauses");
        assertThat(TOPICS.error("{'query':{'query_string':{'query':'" + "(".repeat(9_000) + "'}}}", "orders"))
                .contains("at most 30 levels");
    }

    @Test
    void longListOfTermsIsOneClause() {
        String many =
                IntStream.range(0, 10_000).mapToObj(i -> "'ORD-" + i + "'").collect(Collectors.joining(","));
        assertThat(keys(TOPICS.search("{'query':{'terms':{'ref.keyword':[" + many + "]}}}", "orders")))
                .containsExactly("k1", "k2");
    }

    @Test
    void searchOfAllFieldsWorksWithAThousandFields() {
        IndexedTopics topics = new IndexedTopics();
        String wide = IntStream.range(0, 990)
                .mapToObj(i -> "'f" + i + "':'w" + i + "'")
                .collect(Collectors.joining(","));
        topics.create("wide").add("k", "{" + wide + "}");
        assertThat(keys(topics.search("{'query':{'query_string':{'query':'a b c d e f g w900'}}}", "wide")))
                .containsExactly("k");
    }

    @Test
    void requestIsValidatedWhenNoTopicIsSearched() {
        assertThat(TOPICS.search("{}").at("/hits/total/value").asInt(-1)).isZero();
        assertThat(TOPICS.error("{'query':{'nonsense':{}}}")).contains("[nonsense]");
    }
}
