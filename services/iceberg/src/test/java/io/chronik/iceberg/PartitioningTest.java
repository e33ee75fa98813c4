package io.chronik.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.iceberg.columns.FormerNames;
import io.chronik.iceberg.columns.Partitioning;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import io.chronik.sql.table.MemorySubject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.expressions.Expressions;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class PartitioningTest {
    private final TestTable t;

    PartitioningTest(@TempDir Path directory) {
        t = new TestTable(directory);
    }

    @AfterEach
    void close() {
        t.close();
    }

    private List<String> partitions() {
        List<String> paths = new ArrayList<>();
        t.table()
                .newScan()
                .planFiles()
                .forEach(task ->
                        paths.add(task.spec().partitionToPath(task.partition()).replaceAll("\\w+=", "")));
        return paths;
    }

    @ParameterizedTest
    @CsvSource({
        "year,1969,2026",
        "month,1969-12,2026-02",
        "DAY,1969-12-31,2026-02-28",
        "hours,1969-12-31-23,2026-02-28-22"
    })
    void timesAreInIcebergsPartitions(String unit, String early, String late) {
        t.settings.put(TableSettings.PARTITION_BY, unit + "(at)");

        t.commit("{'at':'1969-12-31T23:59:59.5Z'}", "{'at':'2026-03-01T00:30:00+02:00'}", "{}", "{'at':'infinity'}");

        assertThat(partitions()).containsExactlyInAnyOrder(early, late, "null", "");
    }

    @Test
    void theSettingFollowsARenamedField() throws InvalidPayloadException {
        // Given
        MemorySubject subject = new MemorySubject("t-value");
        t.topics.useRegistry(subject::respond);
        t.settings.put(TableSettings.PARTITION_BY, "land");
        String schema = "{'type':'record','name':'R','fields':[{'type':'string',%s}]}";
        t.topics.append(
                "t",
                0,
                new SimpleRecord(
                        1L, subject.encode(SchemaType.AVRO, schema.formatted("'name':'land'"), "{'land':'de'}")));
        t.round();

        // When
        String renamed = schema.formatted("'name':'country','aliases':['land']");
        t.topics.append("t", 0, new SimpleRecord(1L, subject.encode(SchemaType.AVRO, renamed, "{'country':'fr'}")));
        t.round();

        // Then
        assertThat(partitions()).containsExactlyInAnyOrder("de", "fr");
    }

    @ParameterizedTest
    @CsvSource({"append,false", "latest,false", "append,true"})
    void partitionsLastThroughMergesAndConversions(String mode, boolean isExternal) throws IOException {
        // Given
        if (isExternal) t.useExternalCatalog();
        t.settings.put("chronik.iceberg.mode", mode);
        t.settings.put(TableSettings.PARTITION_BY, "day(_timestamp), c.id");
        for (int n = 0; n < 16; n++) {
            t.topics.append("t", 0, n, "k" + n % 3, "{\"c\":{\"id\":" + n % 2 + "},\"n\":" + n + "}");
            if (n % 2 == 1) t.round();
        }
        assertThat(partitions()).containsExactlyInAnyOrder("1970-01-01/0", "1970-01-01/1");

        // When
        t.topics.append("t", 0, 20, "k0", "{\"c\":{\"id\":0},\"n\":0.5}");
        t.round();

        // Then
        assertThat(partitions()).hasSize(3).containsOnly("1970-01-01/0", "1970-01-01/1");
        assertThat(t.rows(t.table().newScan().filter(Expressions.equal("c.id", 1)), "n"))
                .hasSize(mode.equals("latest") ? 1 : 8)
                .contains("13.0");
        t.topics.append("t", 0, 21, "k9", "{\"c\":{\"id\":0.5}}");
        t.round();
        t.round();
        assertThat(t.rows("c.id")).hasSize(mode.equals("latest") ? 4 : 18).containsOnly("0.0", "1.0", "0.5");
    }

    @ParameterizedTest
    @CsvSource({"day,-86400000,1772323200000", "hour,-3600000,1772326800000"})
    void epochMillisecondsArePartitionedAndFiltered(String unit, String early, String late) {
        t.settings.put(TableSettings.PARTITION_BY, unit + "(ms)");

        t.commit("{'ms':-1}", "{'ms':1772326800000}", "{'ms':1772326800001}", "{}", "{'ms':" + Long.MIN_VALUE + "}");

        assertThat(partitions()).containsExactlyInAnyOrder(early, late, "null", "");
        assertThat(t.rows(t.table().newScan().filter(Expressions.greaterThan("ms", 1772326800000L)), "ms"))
                .containsExactly("1772326800000", "1772326800001");
    }

    @Test
    void rowsBeyondTheLimitsShareAFileThatEveryFilterReads() {
        t.settings.put(TableSettings.PARTITION_BY, "s");

        t.commit(IntStream.range(0, 403)
                .mapToObj(i -> "{'s':'" + (i == 0 ? "x".repeat(300) : "v" + i) + "'}")
                .toArray(String[]::new));

        assertThat(partitions()).hasSize(401);
        assertThat(t.rows(t.table().newScan().filter(Expressions.startsWith("s", "x")), "length(s)"))
                .hasSize(3)
                .contains("300");
    }

    @Test
    void aChangedSettingAppliesToNewFilesAndSaysWhatItCannotDo() {
        String wrong = "month(n), missing, bucket(4, n), s";
        for (String setting : List.of("", "n", wrong, "n", "")) {
            t.settings.put(TableSettings.PARTITION_BY, setting);
            t.commit("{'n':1,'s':'a'}");
        }

        assertThat(partitions()).containsExactlyInAnyOrder("", "1", "a", "1", "");
        assertThat(Partitioning.of(wrong, t.version().state().decoding().columns(), FormerNames.NONE)
                        .problems())
                .hasSize(3);
    }

    @Test
    void aTableThatIsTooWideToSortIsPartitioned() {
        t.settings.put(TableSettings.PARTITION_BY, "p");
        for (String prefix : List.of("a", "b")) {
            String fields = IntStream.range(0, 950)
                    .mapToObj(i -> ",'" + prefix + i + "':'v'")
                    .collect(Collectors.joining());
            t.commit(IntStream.range(0, 60)
                    .mapToObj(row -> "{'p':" + row % 2 + fields + "}")
                    .toArray(String[]::new));
        }

        assertThat(partitions()).containsExactlyInAnyOrder("0", "0", "1", "1");
        t.commit("{'p':0.5}");
        assertThat(t.version().rows()).isEqualTo(121);
    }
}
