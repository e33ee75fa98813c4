package io.chronik.sql.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.plan.LeaderLogs;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlQuery;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The odd records are far from both ends of topics that are too large for their sample to have them.
@Tag("slow")
class ExactAnswersTest {
    private static final int RECORDS = 30_000;
    private static final int ODD = 13_001;

    private final MemoryTopics topics = new MemoryTopics();
    private TestEngine engine;

    @BeforeEach
    void start(@TempDir Path temporary) {
        engine = new TestEngine(topics, temporary);
    }

    /// Single quotes stand for double quotes.
    private void create(String topic, IntFunction<String> value) {
        topics.create(topic, 1);
        fill(topic, value);
    }

    private void fill(String topic, IntFunction<String> value) {
        for (int first = 0; first < RECORDS; first += 100) {
            topics.append(
                    topic,
                    0,
                    IntStream.range(first, first + 100)
                            .mapToObj(i -> new SimpleRecord(
                                    i, value.apply(i).replace('\'', '"').getBytes(UTF_8)))
                            .toArray(SimpleRecord[]::new));
        }
    }

    private void create(String topic, String usual, String odd) {
        create(topic, i -> "{'v':" + (i == ODD ? odd : usual) + "}");
    }

    @Test
    void aScanThatReadsAheadReturnsEachRecordOnce() {
        create("t", i -> "{'v':" + i + ",'text':'" + "x".repeat(200) + "'}");

        assertThat(engine.lines("SELECT count(*), count(DISTINCT v) FROM t WHERE v = _offset"))
                .containsExactly(RECORDS + "|" + RECORDS);
        assertThat(engine.lines("SELECT v FROM t WHERE v = 15000 LIMIT 1")).containsExactly("15000");
    }

    @Test
    void aQuotedNameFindsItsFieldOutsideOfTheSample() {
        create("t", i -> i == ODD ? "{'v':1,'V':7}" : "{'v':1}");
        create("u", i -> i == ODD ? "{'v':7,'V':1}" : "{'V':1}");

        assertThat(engine.lines("SELECT \"V\" FROM t LIMIT 1")).containsExactly("null");
        assertThat(engine.lines("SELECT sum(\"V\") FROM t")).containsExactly("7");
        assertThat(engine.lines("SELECT sum(\"V\") FROM u")).containsExactly(String.valueOf(RECORDS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            20                     | 19.99                              | DOUBLE        | 20.0                 | 19.99
            9007199254740993       | 1.0                                | DECIMAL(38,0) | 9007199254740993     | 1
            0.5                    | 9007199254740993                   | DECIMAL(38,1) | 0.5                  | 9007199254740993.0
            0.5                    | 12345678901234567.89               | DECIMAL(38,2) | 0.50                 | 12345678901234567.89
            0.5                    | 0.10000000000000001                | DOUBLE        | 0.5                  | 0.1
            1e300                  | 9007199254740993                   | VARCHAR       | 1e300                | 9007199254740993
            1                      | NaN                                | DOUBLE        | 1.0                  | nan
            1                      | -Infinity                          | DOUBLE        | 1.0                  | -inf
            '9'                    | 100                                | BIGINT        | 9                    | 100
            '007'                  | 100                                | VARCHAR       | 007                  | 100
            7                      | 'A-7'                              | VARCHAR       | 7                    | A-7
            true                   | 'no'                               | VARCHAR       | true                 | no
            null                   | 7                                  | BIGINT        | null                 | 7
            7                      | [7]                                | JSON          | 7                    | [7]
            '2024-03-04'           | ''                                 | VARCHAR       | 2024-03-04           | ``
            '2024-03-04'           | '2024-03-04 10:00:00'              | TIMESTAMP     | 2024-03-04 00:00:00  | 2024-03-04 10:00:00
            '2024-03-04T10:00:00'  | 'infinity'                         | TIMESTAMP     | 2024-03-04 10:00:00  | infinity
            '2024-03-04T10:00:00'  | '2024-03-04T10:00:00.123456789'    | TIMESTAMP_NS  | 2024-03-04 10:00:00  | 2024-03-04 10:00:00.123456789
            '0001-01-01T00:00:00Z' | '2024-03-04T10:00:00.000000001Z'   | VARCHAR       | 0001-01-01T00:00:00Z | 2024-03-04T10:00:00.000000001Z
            []                     | [1.5]                              | DOUBLE[]      | []                   | [1.5]
            {}                     | {'a':1}                            | STRUCT(a BIGINT) | {"a":null}        | {"a":1}
            {'id':1}               | {'ID':2}                           | JSON          | {"id":1}             | {"ID":2}
            """)
    void oneOddValueWidensItsColumn(String usual, String odd, String type, String usualCell, String oddCell) {
        create("t", usual, odd);

        TestEngine.Result all = engine.run("SELECT v FROM t ORDER BY _offset");

        assertThat(all.last().columns().getFirst().type()).isEqualTo(type);
        assertThat(all.lines()).hasSize(RECORDS).containsOnly(usualCell, oddCell);
        assertThat(all.lines().get(ODD)).isEqualTo(oddCell);
        assertThat(all.last().stats().topics().getFirst().mismatchedValues()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            max(_value->>'v')          | -0.12345678901234567891   | true
            max(v->>0)                 | [12345678901234567.89]    | true
            max(v->>0)                 | [0.30000000000000004]     | false
            max(v->>0)                 | [123456789012345678901]   | false
            max(_value->>'v')          | '0.12345678901234567891'  | false
            max((_value::JSON).v)      | 0.12345678901234567891    | true
            max(v[0])                  | [12345678901234567.89]    | true
            max(v)                     | [12345678901234567.89]    | false
            """)
    void aJsonFunctionSaysWhenItMayHaveRounded(String expression, String odd, boolean hasNote) {
        create("t", "7", odd);

        TestEngine.Result result = engine.run("SELECT " + expression + " FROM t");

        assertThat(result.lines()).hasSize(1);
        assertThat(result.last().stats().topics().getFirst().notes().stream()
                        .anyMatch(note -> note.contains("JSON functions round")))
                .isEqualTo(hasNote);
    }

    @Test
    void aFractionInQuotesIsComparedWithFieldsThatTheSampleLacks() {
        create("t", i -> i == ODD ? "{'id':5,'version':'1.5','late':6}" : "{'id':6}");

        assertThat(engine.lines("SELECT count(*) FROM t WHERE version = '1.5' AND late > '5.6' AND id < '5.4'"))
                .containsExactly("1");
        assertThat(engine.run("SELECT 1 FROM t WHERE typo = '1.5'").error().message())
                .contains("typo");
    }

    @Test
    void noAnswerDependsOnEarlierQueries() {
        IntFunction<String> event = i -> i >= ODD && i < ODD + 400
                ? "{'id':%d.5,'payload':{'user':'u','z':1,'error':'boom'},'refund':5}".formatted(i)
                : "{'id':%d,'payload':{'user':'u'}}".formatted(i);
        Map<String, String> answers = Map.of(
                "SELECT count(*) FROM %s WHERE payload->>'error' = 'boom'", "400",
                "SELECT count(payload.error) FROM %s", "400",
                "SELECT payload FROM %s WHERE id = 13001.5", "{\"user\":\"u\",\"error\":\"boom\",\"z\":1}",
                "SELECT count(*) FROM (VALUES (1), (5)) v(refund) WHERE refund IN (SELECT refund FROM %s)", "1",
                "SELECT list(column_name)[7:] FROM (DESCRIBE %s)", "[\"id\",\"payload\",\"refund\"]",
                "SELECT count(*) FROM information_schema.columns WHERE table_name = '%s'", "18",
                "SELECT DISTINCT typeof(id) FROM %s", "DOUBLE",
                "SELECT id, payload FROM %s LIMIT 1", "0|{\"user\":\"u\"}",
                "SELECT * EXCLUDE (_value, _timestamp, _headers) FROM %s WHERE _offset = 7",
                        "0|7|null|7|{\"user\":\"u\"}",
                "SELECT refund FROM %s WHERE _offset = 7", "null");
        List<String> queries = new ArrayList<>(new TreeSet<>(answers.keySet()));
        for (int first = 0; first < queries.size(); first++) {
            String topic = "t" + first;
            create(topic, event);
            // Each query comes first once, and then follows two others.
            for (int i = first; i < first + 3; i++) {
                String query = queries.get(i % queries.size());
                assertThat(engine.lines(query.formatted(topic))).as(query).containsExactly(answers.get(query));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"election", "skip", "compaction"})
    void findingsGoWithTheirRecords(String event) {
        // Given
        create("t", "1", "'lost'");
        SqlQuery query = SqlQuery.of("SELECT typeof(max(v)) FROM t");
        assertThat(engine.run(query).lines()).containsExactly("VARCHAR");

        // When
        topics.truncate("t", 0, 0);
        fill("t", _ -> "{'v':1}");
        var first = new EpochStart(0, 0);
        UnaryOperator<LeaderLog> history = log -> switch (event) {
            case "skip" -> LeaderLogs.skipping(log, ODD, ODD + 1);
            case "compaction" -> LeaderLogs.of(0, 0, RECORDS, RECORDS, 0, ODD + 1, List.of(first));
            default -> LeaderLogs.of(0, 0, RECORDS, RECORDS, 0, -1, List.of(first, new EpochStart(1, 100)));
        };

        // Then
        assertThat(TestEngine.Result.of(engine.start(query, history)).lines()).containsExactly("BIGINT");
        assertThat(engine.run(query).lines()).as("without the event").containsExactly("VARCHAR");
    }

    @Test
    void aResultThatIsStreamedHasTheTypesOfItsLastRows() {
        create("t", i -> "{'text':'%s','price':%s}".formatted("x".repeat(200), i == RECORDS - 5_000 ? "19.99" : "20"));

        TestEngine.Result all = engine.run("SELECT price, text FROM t");

        assertThat(all.pages().stream().filter(page -> page.data().length > 0)).hasSizeGreaterThan(2);
        assertThat(all.lines()).hasSize(RECORDS).anyMatch(line -> line.startsWith("19.99|"));
    }

    @Test
    void aDescribedStatementKeepsItsColumnsIfItStopsEarly() {
        create("t", "20", "19.99");
        String query = "SELECT v FROM t LIMIT 1";

        var described = engine.run(TestEngine.query(query, SqlQuery.Output.COLUMNS));
        var run = engine.run(TestEngine.query(query, SqlQuery.Output.DESCRIBED_ROWS));

        assertThat(run.last().columns())
                .isEqualTo(described.last().columns())
                .containsExactly(new SqlColumn("v", "DOUBLE"));
    }

    @Test
    void aSecondQueryReadsTheTopicOnceAndForgetsWhatWasDeleted() {
        create("t", "20", "19.99");
        String query = "SELECT max(v) FROM t";
        long first = engine.run(query).last().stats().bytesRead();

        assertThat(engine.run(query).last().stats().bytesRead()).isLessThan(first * 2 / 3);
        topics.deleteBefore("t", 0, ODD + 1);
        assertThat(engine.lines(query)).containsExactly("20");
    }

    @Test
    void whatCompactionHasRemovedDecidesNoType() {
        create("t", "20", "19.99");
        assertThat(engine.lines("SELECT max(v) FROM t")).containsExactly("20.0");

        topics.removeBatch("t", 0, ODD / 100 * 100 + 99);

        assertThat(engine.lines("SELECT max(v) FROM t")).containsExactly("20");
    }

    @Test
    void aColumnOfMixedTypesSaysWhyItIsText() {
        create("t", "9", "'n/a'");

        assertThat(engine.run("SELECT max(v) FROM t")
                        .last()
                        .stats()
                        .topics()
                        .getFirst()
                        .notes())
                .anyMatch(note -> note.contains("compare as text"));
        assertThat(engine.run("SELECT sum(v) FROM t WHERE _offset > 0").error().message())
                .contains("TRY_CAST");
        assertThat(engine.lines("SELECT sum(TRY_CAST(v AS BIGINT)) FROM t")).containsExactly("" + 9 * (RECORDS - 1));
    }

    @Test
    void timesInNanosecondsCanStillBeComparedWithOthers() {
        create("t", "'2024-03-04T10:00:00Z'", "'2024-03-04T12:00:00.123456789+01:00'");

        TestEngine.Result late = engine.run("SELECT max(v) FROM t WHERE t.v < now() AND v > _timestamp");

        assertThat(late.lines()).containsExactly("2024-03-04 11:00:00.123456789+00");
        TestEngine.Result far = engine.run("SELECT count(*) FROM t WHERE v < TIMESTAMPTZ '9999-12-31 00:00:00Z'");
        assertThat(far.lines()).containsExactly("" + RECORDS);
        assertThat(far.last().stats().topics().getFirst().notes()).anyMatch(note -> note.contains("microseconds"));
        assertThat(engine.lines("SELECT count(*) FROM t WHERE v = '2024-03-04 11:00:00.123456789Z'"))
                .containsExactly("1");
        assertThat(
                        engine.lines(
                                "SELECT count(DISTINCT time_bucket(INTERVAL 1 HOUR, v)), count(DISTINCT date_trunc('day', v)) FROM t"))
                .containsExactly("2|1");
    }

    @Test
    void aRecordThatIsNotJsonHasNoFields() {
        create("t", i -> i == ODD ? "not json" : "{'a':{'b':1}}");

        TestEngine.Result result = engine.run(
                "SELECT count(_value->>'a'), count(main.t._value->'a'->>'b'), count(json_extract(_value, '$.a')) FROM main.t");

        assertThat(result.lines()).containsExactly("29999|29999|29999");
        assertThat(result.last().columns().getFirst().name()).isEqualTo("count((_value ->> 'a'))");
    }

    @Test
    void anEnvelopeOfKafkaConnectHasDecodedColumns() {
        topics.create("t", 1);
        topics.append("t", 0, 1, "k", """
                {"schema":{"type":"struct","fields":[
                  {"field":"price","type":"bytes","name":"org.apache.kafka.connect.data.Decimal",
                   "parameters":{"scale":"2","connect.decimal.precision":"10"}},
                  {"field":"rate","type":"struct","name":"io.debezium.data.VariableScaleDecimal","fields":[]},
                  {"field":"day","type":"int32","name":"io.debezium.time.Date"},
                  {"field":"seen","type":"int64","name":"io.debezium.time.MicroTimestamp"},
                  {"field":"closes","type":"int64","name":"io.debezium.time.MicroTime"},
                  {"field":"code","type":"string"}]},
                 "payload":{"price":"B88=","rate":{"scale":3,"value":"/w=="},"day":19786,"seen":1709546400000001,
                   "closes":86400000000,"code":"2024-03-04"}}""");

        assertThat(
                        engine.lines(
                                "SELECT price, payload.price, rate, day, seen, closes, typeof(code), _value->>'$.payload.price' FROM t"))
                .containsExactly("19.99|19.99|-0.001|2024-03-04|2024-03-04 10:00:00.000001|24:00:00|VARCHAR|B88=");
    }
}
