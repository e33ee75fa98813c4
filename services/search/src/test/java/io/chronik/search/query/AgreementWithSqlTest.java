package io.chronik.search.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntPredicate;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/// A search finds what reading every record would find, or says what it has left out.
class AgreementWithSqlTest {
    private static final String ENVELOPE = """
            {'schema':{'type':'struct','fields':[{'field':'note','type':'string'},
              {'field':'price','type':'bytes','name':'org.apache.kafka.connect.data.Decimal','parameters':{'scale':'2'}},
              {'field':'blob','type':'bytes'}]},
             'payload':{'note':'red kettle','price':'B88=','blob':'1234'}}""";

    private final IndexedTopics topics = new IndexedTopics();
    private final IndexedTopics.Topic topic = topics.create("t");

    @Test
    void rangesAndExactMatchesUseEveryDigit() {
        Random random = new Random(1);
        List<String> bases =
                List.of("0", "0.1", "1", "9007199254740992", "9223372036854775807", "18446744073709551615", "1e400");
        List<String> steps = List.of("0", "0.0", "1", "-1", "2.0", "0.5", "1e-20", "-1e-20");
        List<BigDecimal> numbers = new ArrayList<>();
        for (String base : bases) {
            for (String step : steps) {
                BigDecimal number =
                        base.contains("e") ? new BigDecimal(base) : new BigDecimal(base).add(new BigDecimal(step));
                numbers.addAll(List.of(number, number.negate()));
            }
        }
        for (int i = 0; i < numbers.size(); i++) {
            topic.add("" + i, (random.nextInt(3) == 0 ? "{'n':'%s'}" : "{'n':%s}").formatted(numbers.get(i)));
            if (i % 40 == 0) topic.endSegment();
        }
        Map<String, IntPredicate> clauses = Map.of(
                "'range':{'n':{'gt':%s}}", order -> order > 0,
                "'range':{'n':{'gte':%s}}", order -> order >= 0,
                "'range':{'n':{'lt':%s}}", order -> order < 0,
                "'range':{'n':{'lte':%s}}", order -> order <= 0,
                "'term':{'n.keyword':%s}", order -> order == 0,
                "'terms':{'n.keyword':[%s]}", order -> order == 0);

        for (BigDecimal bound : numbers) {
            clauses.forEach((clause, test) -> {
                JsonNode result = topics.search("{'size':0,'query':{" + clause.formatted(bound) + "}}", "t");
                assertThat(result.at("/hits/total/value").asLong())
                        .as(clause, bound)
                        .isEqualTo(numbers.stream()
                                .filter(number -> test.test(number.compareTo(bound)))
                                .count());
                assertThat(warnings(result)).isEmpty();
            });
        }
    }

    @Test
    void numberInQuotesCountsOnceAndInAnyOrder() {
        topic.add("a", "{'n':'503'}")
                .add("b", "{'n':503}")
                .add("c", "{'n':'9.5'}")
                .add("d", "{'n':100}");

        JsonNode result =
                topics.search("{'sort':'n','aggs':{'t':{'terms':{'field':'n'}},'s':{'sum':{'field':'n'}}}}", "t");

        assertThat(IndexedTopics.keys(result)).containsExactly("c", "d", "a", "b");
        assertThat(result.at("/aggregations/t/buckets")
                        .valueStream()
                        .map(bucket -> bucket.get("key") + "=" + bucket.get("doc_count")))
                .containsExactly("503.0=2", "9.5=1", "100.0=1");
        assertThat(result.at("/aggregations/s/value").asDouble()).isEqualTo(1115.5);
        assertThat(warnings(result)).isEmpty();
    }

    @Test
    void integerWithAPointDoesNotRoundLargeIdsAndAFractionSaysSo() {
        topic.add("a", "{'id':1.0}").add("b", "{'id':9007199254740993}").add("c", "{'id':9007199254740992}");
        String request = "{'sort':'id','aggs':{'n':{'cardinality':{'field':'id'}}}}";

        JsonNode exact = topics.search(request, "t");
        topic.add("d", "{'id':1.5}");

        assertThat(IndexedTopics.hits(exact))
                .map(hit -> hit.at("/sort/0").asText())
                .containsExactly("1", "9007199254740992", "9007199254740993");
        assertThat(exact.at("/aggregations/n/value").asInt()).isEqualTo(3);
        assertThat(warnings(exact)).isEmpty();
        assertThat(warnings(topics.search(request, "t"))).contains("[id] were rounded");
    }

    @Test
    void nanAndInfinityAreNumbers() {
        topic.add("nan", "{'x':NaN,'y':1}")
                .add("high", "{'x':Infinity}")
                .add("low", "{'x':-Infinity}")
                .add("one", "{'x':1}");

        assertThat(found("x:>1")).containsExactly("nan", "high");
        assertThat(found("x:<=1")).containsExactly("low", "one");
        assertThat(found("x:NaN AND y:1")).containsExactly("nan");
        assertThat(IndexedTopics.keys(topics.search("{'sort':'x','search_after':['Infinity']}", "t")))
                .containsExactly("nan");
        assertThat(topics.search("{'aggs':{'s':{'sum':{'field':'x'}}}}", "t")
                        .at("/aggregations/s/value")
                        .asText())
                .isEqualTo("NaN");
    }

    @Test
    void timesKeepTheirNanosecondsInEveryNotation() {
        topic.add("a", "{'at':'2020-03-01 10:00:00'}")
                .add("b", "{'at':'2020-03-01T11:00:00.000000001+01'}")
                .add("c", "{'at':'2020-03-01 09:00:00.0005-0100'}")
                .add("d", "{'at':'9999-12-31 23:59:59.999999+00:00'}");

        assertThat(found("at:>now-40y")).hasSize(4);
        assertThat(found("at:2020-03-01")).containsExactly("a", "b", "c");
        assertThat(found("_exists_:at")).hasSize(4);
        assertThat(IndexedTopics.keys(topics.search(
                        "{'query':{'range':{'at':{'gt':'2020-03-01 10:00:00Z','lt':'2020-03-01 10:00:00.0005+00'}}}}",
                        "t")))
                .containsExactly("b");
        assertThat(IndexedTopics.keys(topics.search("{'query':{'term':{'at':'9999-12-31T23:59:59.999999Z'}}}", "t")))
                .containsExactly("d");
        assertThat(warnings(topics.search("{'size':1,'sort':'at'}", "t"))).contains("within one millisecond");
    }

    @Test
    void datesBeforeTheFirstOtherStringAreCountedOnce() {
        topic.add("a", "{'v':'2020-01-01'}")
                .add("b", "{'v':'x'}")
                .add("c", "{'v':'y'}")
                .add("d", "{'v':'2020-01-01'}");

        JsonNode result = topics.search("{'aggs':{'t':{'terms':{'field':'v.keyword'}}}}", "t");

        assertThat(result.at("/aggregations/t/buckets").findValuesAsText("doc_count"))
                .containsExactly("2", "1", "1");
    }

    @Test
    void valuesThatASearchCannotReadAreReportedUntilTheirRecordIsDeleted() {
        topic.add("a", "{'n':1,'s':'short'}")
                .add("b", "{'n':2}")
                .add("odd", "{'n':'many','s':'" + "long ".repeat(60) + "'}");
        Map<String, String> requests = Map.of(
                "{'query':{'range':{'n':{'gt':0}}}}",
                "1 record in which [n] is not a number",
                "{'sort':'n'}",
                "[n] is not a number",
                "{'aggs':{'a':{'avg':{'field':'n'}}}}",
                "[n] is not a number",
                "{'aggs':{'a':{'terms':{'field':'s.keyword'}}}}",
                "1 record in which [s] is too long",
                "{'query':{'prefix':{'s.keyword':'long'}}}",
                "[s] is too long",
                "{'query':{'term':{'s.keyword':'" + "long ".repeat(60) + "'}}}",
                "[s] is too long");

        requests.forEach((request, warning) ->
                assertThat(warnings(topics.search(request, "t"))).as(request).contains(warning));
        assertThat(found("s.keyword:short OR s:long")).hasSize(2);
        topic.delete("odd");
        requests.keySet()
                .forEach(request -> assertThat(warnings(topics.search(request, "t")))
                        .as(request)
                        .isEmpty());
    }

    @Test
    void fieldBeyondTheLimitIsReportedOnlyToSearchesThatNeedIt() {
        for (int i = 0; i < 1_100; i++) topic.add("k" + i, "{'o':{'f%d':%d}}".formatted(i, 5_000 + i));

        for (String request : List.of(
                "{'query':{'range':{'o.f1099':{'gt':0}}}}",
                "{'query':{'exists':{'field':'o'}}}",
                "{'query':{'multi_match':{'query':6099,'fields':['o.*']}}}",
                "{'aggs':{'a':{'sum':{'field':'o.f1099'}}}}"))
            assertThat(warnings(topics.search(request, "t"))).as(request).contains("exceeds a limit");
        assertThat(found("6099")).containsExactly("k1099");
        assertThat(found("o.f1:5001 OR o.F1:5001 OR unknown:1")).containsExactly("k1");
    }

    @Test
    void undecodableRecordIsReportedToSearchesOfValues() {
        topic.appendBatch(0, new SimpleRecord(1, new byte[] {'k'}, new byte[] {-1, 0}));

        assertThat(warnings(topics.search("{'query':{'match':{'a':'b'}}}", "t")))
                .contains("1 record whose value is not indexed");
        assertThat(found("_offset:0")).containsExactly("k");
    }

    @Test
    void envelopeHasItsFieldsAtTheTopAndScoresOnce() {
        topic.add("a", ENVELOPE);
        String request =
                "{'query':{'multi_match':{'query':'kettle','type':'most_fields','fields':['%s']}},'highlight':{}}";

        JsonNode hit =
                IndexedTopics.hits(topics.search(request.formatted("*"), "t")).getFirst();

        assertThat(found("price:19.99 AND payload.price:>19 AND note:red")).containsExactly("a");
        assertThat(hit.get("_score"))
                .isEqualTo(topics.search(request.formatted("note"), "t").at("/hits/max_score"));
        assertThat(hit.get("_source")).isEqualTo(IndexedTopics.json(ENVELOPE));
        assertThat(hit.get("highlight")).isEqualTo(IndexedTopics.json("{'payload.note':['red <em>kettle</em>']}"));
    }

    /// The keys in the order of the log. The result must be complete.
    private List<String> found(String query) {
        JsonNode result = topics.search("{'sort':'_doc','query':{'query_string':{'query':'" + query + "'}}}", "t");
        assertThat(warnings(result)).as(query).isEmpty();
        return IndexedTopics.keys(result);
    }

    private static String warnings(JsonNode result) {
        String warnings = result.at("/chronik/warnings").toString();
        assertThat(result.at("/chronik/incomplete").asBoolean()).isEqualTo(!warnings.isEmpty());
        return warnings;
    }
}
