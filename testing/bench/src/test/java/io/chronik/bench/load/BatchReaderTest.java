package io.chronik.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class BatchReaderTest {
    /// Of two records each.
    private static ByteBuffer batchesAt(long... offsets) {
        SimpleRecord record = new SimpleRecord(new byte[10]);
        ByteBuffer all = ByteBuffer.allocate(1024);
        for (long offset : offsets)
            all.put(MemoryRecords.withRecords(offset, Compression.NONE, record, record)
                    .buffer());
        return all.flip();
    }

    private static long endOf(ByteBuffer batches, long offset) {
        return BatchReader.endOf(MemoryRecords.readableRecords(batches), offset);
    }

    @Test
    void goesOnBehindTheLastWholeBatch() {
        ByteBuffer batches = batchesAt(4, 6, 8);

        assertThat(endOf(batches.limit(batches.limit() - 1), 4)).isEqualTo(8);
    }

    @Test
    void findsAGap() {
        assertThatThrownBy(() -> endOf(batchesAt(4, 8), 4)).hasMessage("offset 8 came instead of 6");
    }

    @Test
    void findsAWrongByte() {
        ByteBuffer batches = batchesAt(4, 6);
        batches.put(batches.limit() - 3, (byte) 1);

        assertThatThrownBy(() -> endOf(batches, 4)).isInstanceOf(CorruptRecordException.class);
    }
}
