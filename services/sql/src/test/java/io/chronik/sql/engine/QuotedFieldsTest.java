package io.chronik.sql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class QuotedFieldsTest {
    private final MemoryTopics topics = new MemoryTopics();
    private TestEngine engine;

    @BeforeEach
    void start(@TempDir Path temporary) {
        topics.create("trades", 1);
        topics.append("trades", 0, 1, "a", """
                {"t":1,"T":20,"_Offset":7,"_key":"x","s":{"T":5},"j":{"t":3,"T":4},"id":1,"ID":2}""");
        topics.append("trades", 0, 1, "b", "{\"t\":2,\"T\":10}");
        topics.create("other", 1);
        topics.append("other", 0, 1, "a", "{\"T\":10}");
        topics.create("small", 1);
        topics.append("small", 0, 1, "a", "{\"t\":1,\"j\":{\"u\":3,\"U\":4}}");
        topics.create("structs", 1);
        topics.append("structs", 0, 1, "a", "{\"p\":{\"n\":1},\"P\":{\"n\":2},\"t_1\":9}");
        engine = new TestEngine(topics, temporary);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            SELECT "T", "t", T, T_1, "_key" FROM trades WHERE "T" > 10                     ; 20|1|1|20|a
            SELECT t FROM trades ORDER BY "T"                                              ; 2 1
            SELECT "T" FROM trades GROUP BY "T" HAVING max("T") = 10                       ; 10
            SELECT t FROM trades QUALIFY rank() OVER (ORDER BY "T") = 1                    ; 2
            SELECT max(trades."T"), min(latest.trades."T") FROM latest.trades              ; 20|10
            SELECT max("T"."T") FROM trades "T"                                            ; 20
            SELECT max("t") AS "t", max("T") AS "T" FROM trades                            ; 2|20
            SELECT max(x."T"), max("t") FROM (SELECT "T", t FROM trades) x                 ; 20|2
            WITH x AS (FROM trades) SELECT max("T") FROM x                                 ; 20
            SELECT max(t) FROM (SELECT * EXCLUDE (id, "T") FROM trades)                    ; 2
            SELECT max("T") FROM trades a JOIN trades b USING ("T")                        ; 20
            SELECT a.t FROM trades a JOIN other b ON a."T" = b."T"                         ; 2
            SELECT (SELECT a."T") FROM trades a WHERE t = 1                                ; 20
            SELECT s."T", j."T", j."t", trades.s."T" FROM trades WHERE "_Offset" = 7       ; 5|4|3|5
            SELECT "t" FROM other                                                          ; 10
            SELECT max(x.T_1), max(x."t") FROM (SELECT r AS x FROM trades r)               ; 20|2
            SELECT max("T") FROM (SELECT unnest(r) FROM trades r)                          ; 20
            SELECT max(unnamed_subquery."T") FROM (FROM trades)                            ; 20
            SELECT max("T") FROM (SELECT a.* FROM trades a, trades b)                      ; 20
            SELECT max("T") FROM (SELECT * FROM range(2), trades)                          ; 20
            SELECT max("T") FROM (SELECT t, "T", count(*) AS n FROM trades GROUP BY ALL)   ; 20
            SELECT max("T") FROM (FROM trades UNION ALL FROM trades)                       ; 20
            SELECT max(t."T") FROM trades t, (FROM small, other)                           ; 20
            SELECT j."T" FROM (FROM trades j) WHERE t = 1                                  ; 4
            SELECT "P".n, "p".n FROM structs                                               ; 2|1
            SELECT a."t", b."T" FROM small a, other b ORDER BY b."T"                       ; 1|10
            SELECT "t" FROM (FROM small, other)                                            ; 1
            SELECT count("T") FROM (FROM small JOIN other USING (t))                       ; 0
            SELECT t, -t AS "T" FROM small ORDER BY "T"                                    ; 1|-1
            SELECT "T" FROM (SELECT * EXCLUDE (t), -t AS "T", unnest([1]) FROM small)      ; -1
            SELECT j."u", j."U" FROM small UNION ALL SELECT j."u", j."U" FROM small        ; 3|4 3|4
            """)
    void aQuotedNameIsTheFieldThatIsSpelledSo(String query, String rows) {
        assertThat(String.join(" ", engine.lines(query))).isEqualTo(rows);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            SELECT "Id" FROM trades
            SELECT "T" FROM (SELECT * FROM other, trades)
            SELECT "T" FROM (SELECT t, * FROM trades)
            SELECT "T" FROM (SELECT * FROM (SELECT t FROM trades), trades)
            SELECT "T" AS "T" FROM trades ORDER BY "t"
            SELECT * REPLACE (0 AS "T") FROM trades
            SELECT * RENAME ("T" AS x) FROM trades
            SELECT "T".abs() FROM trades
            SELECT (trades)."T" FROM trades
            SELECT x."T" FROM (SELECT r AS x FROM trades r)
            SELECT x."T" FROM (SELECT r.first() AS x FROM trades r)
            SELECT x."T" FROM (SELECT struct_pack(t, "T") AS x FROM trades)
            SELECT list(r)[1]."T" FROM trades r
            SELECT list_transform(list(r), lambda x: x."T") FROM trades r
            SELECT r['T'] FROM trades r
            SELECT struct_extract(r, 'T') FROM trades r
            SELECT COLUMNS(['T']) FROM trades
            SELECT "t" FROM (SELECT * FROM other, trades)
            SELECT "T" FROM (FROM range(1) r(t), trades)
            SELECT "T" FROM (range(1) r(t) CROSS JOIN trades) x
            SELECT "T" FROM (FROM (SELECT * EXCLUDE ("T") FROM trades), trades)
            SELECT "T" FROM (FROM structs, trades)
            SELECT "T" FROM (SELECT T, * FROM trades)
            SELECT "T" FROM (SELECT unnest(s), * FROM trades)
            SELECT "T" FROM (SELECT s.*, * FROM trades)
            SELECT "T" FROM (SELECT COLUMNS('^t$'), * FROM trades)
            SELECT "T" FROM (SELECT * RENAME (_key AS t) FROM trades)
            SELECT "T" FROM (SELECT t AS t_1, * FROM trades)
            SELECT "t" FROM (SELECT T_1 AS T FROM trades)
            SELECT "T_1" FROM (SELECT t, * FROM trades)
            SELECT r."T" FROM trades r(t)
            WITH a(t) AS (SELECT 0), b AS (FROM a, trades) SELECT "T" FROM b
            SELECT "P".* FROM structs
            SELECT "P".n FROM structs p
            """)
    void aNameThatCouldBeAnotherFieldIsRejected(String query) {
        assertThat(engine.run(query).error().message()).contains("differ only in case", "_1 for the field");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            SELECT "T" FROM (SELECT * FROM small, other)
            SELECT "T".abs() FROM (SELECT a.t, b."T" FROM small a, other b)
            WITH x AS (FROM small, other) SELECT (x)."T" FROM x
            SELECT a.t, b."T" FROM small a, other b ORDER BY "t"
            SELECT "U" FROM (SELECT j."u", j."U" FROM small)
            SELECT j."u" AS "u", j."U" AS "U" FROM small WHERE "u" = 3
            """)
    void soIsANameOfTwoColumnsThatTheQueryBringsTogether(String query) {
        assertThat(engine.run(query).error().message()).contains("differ only in case", "use aliases");
    }

    @Test
    void aFieldThatTheSampleLacksIsNotReadFromItsTwin() {
        topics.create("late", 1);
        for (int i = 0; i < 50_000; i++) topics.append("late", 0, 1, "a", i == 31_234 ? "{\"T\":20}" : "{\"t\":1}");

        assertThat(engine.lines("SELECT \"T\" AS \"T\" FROM late LIMIT 1")).containsExactly("null");
    }

    @Test
    void noNestingOfSubqueriesGivesTheTwin() {
        List<String> layers = """
                FROM # r
                FROM # r, range(1)
                FROM small, # r
                FROM other, # r
                FROM # r, trades b
                FROM (SELECT t FROM trades) POSITIONAL JOIN # r
                FROM (SELECT t FROM trades) NATURAL JOIN # r
                FROM # r JOIN trades b USING (t)
                FROM # r, LATERAL (SELECT r.t)
                FROM (SELECT t FROM trades) UNION ALL BY NAME FROM # r
                WITH c AS (FROM # r) SELECT b.t, c.* FROM c, c b
                WITH RECURSIVE c AS (SELECT t, * FROM # r UNION FROM c) FROM c
                SELECT *, * FROM # r
                SELECT * EXCLUDE (T_1), * FROM # r
                SELECT * LIKE 't', * FROM # r
                SELECT (r).t, * FROM # r
                SELECT r['t'], * FROM # r
                SELECT t::INT, * FROM # r
                SELECT #1, * FROM (SELECT t, T_1 FROM # r)
                SELECT #1, #1, #2 FROM (SELECT t, T_1 FROM # r)
                SELECT "T", "t" FROM # r
                SELECT unnest(r) FROM # r
                SELECT unnest([{a: {t: t}, b: r}], recursive := true) FROM # r
                SELECT y.* FROM (SELECT r AS y FROM # r)
                SELECT max(COLUMNS(*)) FROM # r
                FROM (SELECT t AS v, 't' AS k FROM trades) PIVOT (max(v) FOR k IN ('t')), # r
                """.lines().toList();
        List<String> reads = List.of("\"T\"", "z.\"T\"", "\"T_1\"");
        Random random = new Random(1);
        int results = 0;
        for (int i = 0; i < 2 * layers.size() * Integer.getInteger("test.scale", 1); i++) {
            String from = "trades";
            if (i >= layers.size()) from = nest(layers.get(random.nextInt(layers.size())), from);
            String query = "SELECT " + reads.get(random.nextInt(reads.size())) + " FROM "
                    + nest(layers.get(i % layers.size()), from) + " z";

            TestEngine.Result result = engine.run(query);

            if (result.last().error().isPresent()) continue;
            assertThat(result.lines()).as(query).isSubsetOf("10", "20", "null");
            results++;
        }
        assertThat(results).isGreaterThan(5);
    }

    private static String nest(String layer, String from) {
        return "(" + layer.replace("# r", from + " r") + ")";
    }
}
