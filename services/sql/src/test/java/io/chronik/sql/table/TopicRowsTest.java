package io.chronik.sql.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.sql.engine.TestEngine;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicRowsTest {
    @TempDir
    Path directory;

    private final MemoryTopics topics = new MemoryTopics();

    private TestEngine engine() {
        return new TestEngine(topics, directory);
    }

    /// 20,000 records, with `odd` at an offset that the sample does not read.
    private void fillAround(String odd) {
        topics.create("t", 1);
        for (int batch = 0; batch < 1_000; batch++) {
            SimpleRecord[] records = new SimpleRecord[20];
            Arrays.fill(records, new SimpleRecord(1_000L, "{\"n\":1,\"s\":{\"m\":1},\"z\":null}".getBytes(UTF_8)));
            if (batch == 937) records[0] = new SimpleRecord(1_000L, odd.getBytes(UTF_8));
            topics.append("t", 0, records);
        }
        assertThat(engine().lines("SELECT typeof(COLUMNS('^[^_]')) FROM t LIMIT 1"))
                .containsExactly("BIGINT|STRUCT(m BIGINT)|VARCHAR");
    }

    @Test
    void aFractionOutsideTheSampleWidensItsColumn() {
        fillAround("{\"n\":1.5,\"s\":{\"m\":18446744073709551616}}");
        assertThat(engine().lines("SELECT sum(n), sum(s.m) FROM t")).containsExactly("20000.5|18446744073709571615");
    }

    @Test
    void textAndNewFieldsOutsideTheSampleAreFound() {
        fillAround("{\"n\":\"many\",\"rare\":7,\"s\":{\"m\":1,\"deep\":8}}");
        TestEngine.Result result = engine().run("SELECT max(n), sum(rare), sum(s.deep) FROM t");
        assertThat(result.lines()).containsExactly("many|7|8");
        assertThat(result.last().stats().topics().getFirst().mismatchedValues()).isZero();
        assertThat(engine().run("SELECT missing FROM t").error().message()).contains("missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sum", "max"})
    void aFieldThatIsNullInTheSampleGetsTheTypeOfItsValues(String aggregate) {
        fillAround("{\"z\":10}");
        assertThat(engine().lines("SELECT " + aggregate + "(z), typeof(min(z)) FROM t"))
                .containsExactly("10|BIGINT");
    }

    @Test
    void aFewNewRecordsAreSampledWhole() {
        fillAround("{}");
        for (int i = 0; i < 100; i++) topics.append("t", 0, 1, null, i == 37 ? "{\"added\":1}" : "{}");
        assertThat(engine().lines("SELECT column_name FROM (DESCRIBE t)")).contains("added");
    }

    @Test
    void latestHasTheLastRecordOfEachLiveKey() {
        topics.create("t", 2);
        topics.append("t", 0, 9, "a", "{\"n\":1}");
        topics.append("t", 0, 2, "a", "{\"n\":2}");
        topics.append("t", 0, 3, "deleted", "{\"n\":3}");
        topics.append("t", 0, 4, "deleted", null);
        topics.append("t", 0, 6, "moved", "{\"n\":4}");
        topics.append("t", 1, 5, "moved", "{\"n\":5}");
        topics.append("t", 1, 7, null, "{\"n\":6}");
        assertThat(engine().lines("SELECT _key, n FROM latest.t ORDER BY 1")).containsExactly("a|2", "moved|4");
        assertThat(engine().lines("SELECT n FROM latest.t WHERE n = 1 OR _partition = 1"))
                .isEmpty();
    }

    @Test
    void anUnreadablePartitionFailsTheQuery() {
        topics.create("t", 2);
        topics.append("t", 0, 1, null, "{\"n\":1}");
        topics.append("t", 1, 1, null, "{\"n\":2}");
        topics.takeOffline("t", 1);
        assertThat(engine().run("SELECT sum(n) FROM t").error().message()).contains("t-1");
        assertThat(engine().run("SELECT n FROM t WHERE _partition = 1").error().message())
                .contains("t-1");
        assertThat(engine().run("FROM t a, t b WHERE a._partition = 0").error().message())
                .contains("t-1");
        assertThat(engine().lines("SELECT sum(n) FROM t WHERE _partition = 0")).containsExactly("1");
    }
}
