package io.chronik.queues.partition.scan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class RecordScanTest {
    private static final byte[] LONG_KEY = "k".repeat(40_000).getBytes(UTF_8);

    private record Seen(long offset, long keyHash, long dueMs) {}

    @Test
    void everyCodecGivesTheSameKeysAndDueTimes() {
        for (CompressionType type : CompressionType.values()) {
            assertThat(scan(batch(type)))
                    .as(type.name)
                    .containsExactly(
                            new Seen(10, RecordScan.hash(ByteBuffer.wrap(LONG_KEY)), 1_500),
                            new Seen(11, RecordScan.NO_KEY, DueTime.TOO_DISTANT));
        }
    }

    @Test
    void theRecordsOfACorruptBatchAreLeftToTheConsumer() {
        ByteBuffer batch = batch(CompressionType.GZIP);
        batch.putLong(BatchHeader.SIZE, -1);

        assertThat(scan(batch))
                .containsExactly(
                        new Seen(10, RecordScan.NO_KEY, DueTime.NONE), new Seen(11, RecordScan.NO_KEY, DueTime.NONE));
    }

    @Test
    void theStoredHashOfAKeyNeverChanges() {
        assertThat(RecordScan.hash(UTF_8.encode("a"))).isEqualTo(0xaf63dc4c8601ec8cL);
    }

    private static ByteBuffer batch(CompressionType type) {
        Header[] headers = {new RecordHeader("due", "1500".getBytes(UTF_8))};
        SimpleRecord first = new SimpleRecord(1_000, LONG_KEY, new byte[100_000], headers);
        SimpleRecord second = new SimpleRecord(400, null, new byte[1], headers);
        return MemoryRecords.withRecords(10, Compression.of(type).build(), first, second)
                .buffer();
    }

    private static List<Seen> scan(ByteBuffer batch) {
        List<Seen> seen = new ArrayList<>();
        LogRead.Batch only = LogRead.of(10, batch, List.of()).batches().getFirst();
        RecordScan.ofDueTimes("due", 1_000, DueForms.STRICT, true)
                .scan(only, 10, (offset, keyHash, dueMs) -> seen.add(new Seen(offset, keyHash, dueMs)));
        return seen;
    }
}
