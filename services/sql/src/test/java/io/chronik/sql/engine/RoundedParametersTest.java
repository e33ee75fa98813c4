package io.chronik.sql.engine;

import static io.chronik.sql.engine.TestEngine.query;
import static io.chronik.sql.engine.TestEngine.untyped;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.sql.message.SqlQuery.Output;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RoundedParametersTest {
    @TempDir
    Path temporary;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id > $1",
                "id IN ($1, 1)",
                "id BETWEEN $1 AND 9",
                "id::DECIMAL(9,1) > $1",
                "id > $1 AND id / 2 < $1"
            })
    void aValueThatWouldBeRoundedIsRejected(String condition) {
        assertThat(run(condition, "5.64").error().message()).contains("5.64", "round");
    }

    @Test
    void aValueThatFitsIsCompared() {
        assertThat(run("id > $1", "5.0").lines()).containsExactly("6");
        assertThat(run("id > $1::DOUBLE", "5.6").lines()).containsExactly("6");
        assertThat(run("id::DECIMAL(9,1) > $1", "5.6").lines()).containsExactly("6");
        assertThat(run("id || '.6' = $1", "5.6").lines()).containsExactly("5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            count(*) FROM t WHERE id > '5.6'                                 | 1
            count(*) FROM t WHERE '5.6' <= id AND id::VARCHAR <> '5.6'       | 1
            count(*) FROM t WHERE id IN ('1.4', '2.6', '4')                  | 1
            count(*) FROM t WHERE id BETWEEN '0.4' AND ' 5.6'                | 5
            count(*) FROM t WHERE id::DECIMAL(9,1) >= '5.04'                 | 1
            count(*) FROM t WHERE id + 1 = '5.6'                             | 0
            count(*) FROM t WHERE concat(id, '.60') IN ('5.6', '4.60', 'x')  | 1
            count(*) FROM t GROUP BY id > '5.6' HAVING id > '5.6'            | 1
            count(*) FROM t WHERE '5.6' IN (FROM t)                          | 0
            count(*) FROM t WHERE nullif(id, '5.6') IS NULL                  | 0
            count(*) FROM t WHERE list_contains([id], '5.6')                 | 0
            count(*) FROM t WHERE id >= '5.00000000000000000001e0'           | 1
            count(*) FROM t WHERE id / 1 > '5.6' GROUP BY id > '5.6'         | 1
            count(*) FROM t WHERE id = '5.6'::INT AND length('5.6') = 3      | 1
            """)
    void aFractionInQuotesIsComparedExactly(String query, String count) {
        assertThat(new TestEngine(new MemoryTopics(), temporary).lines("WITH t(id) AS (FROM range(7)) SELECT " + query))
                .containsExactly(count);
    }

    private TestEngine.Result run(String condition, String value) {
        return new TestEngine(new MemoryTopics(), temporary)
                .run(query("SELECT id FROM range(7) t(id) WHERE " + condition, Output.ROWS, untyped(value)));
    }
}
