package io.chronik.sql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class QuotedFieldsTest {
    private TestEngine engine;

    @BeforeEach
    void start(@TempDir Path temporary) {
        MemoryTopics topics = new MemoryTopics();
        topics.create("trades", 1);
        topics.append("trades", 0, 1, "a", """
                {"t":1,"T":20,"_Offset":7,"_key":"x","s":{"T":5},"j":{"t":3,"T":4},"id":1,"ID":2}""");
        topics.append("trades", 0, 1, "b", "{\"t\":2,\"T\":10}");
        topics.create("other", 1);
        topics.append("other", 0, 1, "a", "{\"T\":10}");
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
            """)
    void aNameThatCouldBeAnotherFieldIsRejected(String query) {
        assertThat(engine.run(query).error().message()).contains("differ only in case", "_1 for the field");
    }
}
