package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.state.Position;
import io.chronik.iceberg.state.TableKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class LogBatchesTest {
    private static final int RECORDS = 6;

    /// A response has one batch of two such values.
    private static final byte[] VALUE = new byte[300_000];

    private final MemoryTopics topics = new MemoryTopics();
    private final ScannedTopic topic = topics.create("t", 5);

    LogBatchesTest() {
        for (int partition : topic.partitions()) {
            for (int offset = 0; offset < RECORDS; offset += 2)
                topics.append("t", partition, record(offset), record(offset + 1));
        }
    }

    @Test
    void aFullFileEndsBeforeWhatWasReadAhead() {
        assertThat(read(2_000_000, part(0, RECORDS), part(1, RECORDS)).parts())
                .containsExactly(covered(0, 4), covered(1, 4));
    }

    @Test
    void aRangeThatEndsWithinABatchHasTheChecksumOfItsOwnLastRecord() {
        assertThat(read(Long.MAX_VALUE, part(0, 5)).parts()).containsExactly(covered(0, 5));
    }

    @Test
    void aFailedReadAheadLeavesOutOnlyItsPartition() {
        topics.takeOffline("t", 3);

        Written written = readAround(part(3, RECORDS));

        assertThat(written.problem()).contains("Cannot read t-3: it has no leader.");
    }

    @Test
    void aPartitionWithAnotherLastRecordIsNotReadAhead() {
        var other = new Position.Fingerprint(1, fingerprint(1).crc32c() + 1);

        Written written = readAround(new Write.Part(new PartitionRange(3, 2, RECORDS), Optional.of(other), false));

        assertThat(written.truncated()).containsExactly(3);
    }

    private Written readAround(Write.Part leftOut) {
        Written written = read(Long.MAX_VALUE, part(0, 4), part(1, 4), part(2, 4), leftOut, part(4, 4));
        assertThat(written.parts()).containsExactly(covered(0, 4), covered(1, 4), covered(2, 4), covered(4, 4));
        return written;
    }

    /// Checks that the result covers exactly the records that were handed out.
    private Written read(long maxBytes, Write.Part... parts) {
        var keys = new TableKeys("s3://bucket", "t", "0000000001-0000000000000000");
        var write = new Write(keys, topic, List.of(parts), Columns.NONE, false, Optional.empty());
        LogBatches batches = new LogBatches(topics, write, maxBytes, () -> false);
        List<String> seen = new ArrayList<>();
        for (Batches.Batch batch = batches.next(); batch != null; batch = batches.next()) {
            while (batch.next()) seen.add(batch.partition() + "@" + batch.offset());
        }
        Written written = batches.result(List.of(), false, List.of());
        assertThat(written.parts().stream()
                        .map(Write.Part::range)
                        .flatMap(range -> LongStream.range(range.start(), range.end())
                                .mapToObj(offset -> range.partition() + "@" + offset)))
                .containsExactlyInAnyOrderElementsOf(seen);
        return written;
    }

    private static Write.Part part(int partition, int end) {
        return new Write.Part(new PartitionRange(partition, 0, end), Optional.empty(), false);
    }

    private static Write.Part covered(int partition, int end) {
        return new Write.Part(new PartitionRange(partition, 0, end), Optional.of(fingerprint(end - 1)), false);
    }

    private static SimpleRecord record(int offset) {
        return new SimpleRecord(1_000L + offset, ("k" + offset).getBytes(UTF_8), VALUE);
    }

    /// As tables have stored it.
    private static Position.Fingerprint fingerprint(int offset) {
        CRC32C crc = new CRC32C();
        crc.update(("k" + offset).getBytes(UTF_8));
        crc.update(VALUE);
        return new Position.Fingerprint(offset, (int) crc.getValue() ^ (1_000 + offset));
    }
}
