package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.catalog.NodeStore;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.PartitionTerm;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.protocol.Failure;
import io.chronik.sql.protocol.QueryLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each file is full after one response, which has the only record of a partition.
@Tag("slow")
class FileWriterTest {
    private static final Write.Options OPTIONS = new Write.Options(false, List.of());

    private final MemoryTopics topics = new MemoryTopics();
    private final ScannedTopic topic = topics.create("t", 3);
    private final MemoryStore store = new MemoryStore("s3://bucket");
    private final TableKeys keys = new TableKeys(store.url(), "t", "0000000001-0000000000000000");
    private final FileWriter writer;

    FileWriterTest(@TempDir Path directory) {
        var limits = new QueryLimits(1, 200 << 20, 0, false);
        writer = new FileWriter(new Workspace(
                keys, new NodeStore(() -> Optional.of(store)), topics, limits, Long.MAX_VALUE, directory));
    }

    @Test
    void aBacklogIsWrittenTwoFilesAtATime() {
        Written written = write("text", Optional.of(OPTIONS));

        assertThat(written.parts()).extracting(part -> part.range().partition()).containsExactly(0, 1);
        assertThat(written.files().map(each -> each.file().records())).containsExactly(1L, 1L);
        assertThat(written.files().map(each -> each.file().key()))
                .containsExactlyInAnyOrderElementsOf(store.objects().keySet());
    }

    @Test
    void aCommitterOfAnEarlierReleaseGetsOneFile() {
        Written written = write("text", Optional.empty());

        assertThat(written.parts()).hasSize(1);
        assertThat(written.file()).isPresent();
        assertThat(written.partitioned()).isEmpty();
    }

    @Test
    void noFileFollowsOneThatNeedsOtherColumns() {
        Written written = write("{\"n\":1}", Optional.of(OPTIONS));

        assertThat(written.needsColumns()).isTrue();
        assertThat(written.files()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void eitherUploadFailsTheWrite(int failing) {
        AtomicInteger requests = new AtomicInteger();
        store.fail(StoreFailure.Kind.TIMEOUT, _ -> requests.incrementAndGet() == failing);

        assertThatThrownBy(() -> write("text", Optional.of(OPTIONS))).isInstanceOf(Failure.class);
    }

    @ParameterizedTest
    @CsvSource({"300, 1000000", "12000, 24000"})
    void largeRecordsArePartitionedWithinTheMemoryLimit(int count, int valueBytes, @TempDir Path directory) {
        // Given

        for (int i = 0; i < count; i++)
            topics.append(
                    "t",
                    0,
                    Compression.lz4().build(),
                    new SimpleRecord(i % 2 * 3_600_000L, (i + "x".repeat(valueBytes)).getBytes(UTF_8)));
        var limits = new QueryLimits(1, 200 << 20, 1 << 30, false);
        var spilling = new FileWriter(new Workspace(
                keys, new NodeStore(() -> Optional.of(store)), topics, limits, Long.MAX_VALUE, directory));
        var part = new Write.Part(new PartitionRange(0, 0, count), Optional.empty(), false);
        var byHour = new Write.Options(false, List.of(new PartitionTerm("hour", Columns.TIMESTAMP_ID)));

        // When
        Written written =
                spilling.write(new Write(keys, topic, List.of(part), Columns.NONE, false, Optional.of(byHour)));

        // Then
        assertThat(written.files().map(each -> each.file().records())).containsExactly(count / 2L, count / 2L);
    }

    private Written write(String value, Optional<Write.Options> options) {
        for (int partition : topic.partitions()) topics.append("t", partition, 1_000, null, value);
        List<Write.Part> parts = topic.partitions().stream()
                .map(partition -> new Write.Part(new PartitionRange(partition, 0, 1), Optional.empty(), false))
                .toList();
        return writer.write(new Write(keys, topic, parts, Columns.NONE, false, options), 1);
    }
}
