package io.chronik.quorum.raft;

import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.KafkaRaftClient;
import org.jspecify.annotations.Nullable;

/// Reads the batches of a segment or snapshot one by one, and believes none before its CRC matches.
final class BatchFile {
    private static final int WINDOW_BYTES = 256 << 10;

    private final Disk.DiskFile file;
    private final long sizeBytes;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowPosition;
    private long position;

    BatchFile(Disk.DiskFile file) throws IOException {
        this.file = file;
        this.sizeBytes = file.size();
    }

    boolean isAtEnd() {
        return position == sizeBytes;
    }

    /// Null at the end of the file, and where no intact batch begins.
    @Nullable
    RecordBatch next() throws IOException {
        if (sizeBytes - position < DefaultRecordBatch.RECORD_BATCH_OVERHEAD) return null;
        ByteBuffer header = peek(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        int batchBytes = Records.LOG_OVERHEAD + header.getInt(Records.SIZE_OFFSET);
        long maxBytes = Math.min(sizeBytes - position, 2L * KafkaRaftClient.MAX_BATCH_SIZE_BYTES);
        if (batchBytes < header.remaining()
                || batchBytes > maxBytes
                || header.get(Records.MAGIC_OFFSET) != RecordBatch.MAGIC_VALUE_V2) return null;
        RecordBatch batch = MemoryRecords.readableRecords(peek(batchBytes)).firstBatch();
        if (!batch.isValid()) return null;
        position += batchBytes;
        return batch;
    }

    /// Steps over damage to the batch that begins with `offset`. Null if the rest of the file has none.
    @Nullable
    RecordBatch find(long offset) throws IOException {
        for (; sizeBytes - position >= Long.BYTES; position++) {
            RecordBatch batch = peek(Long.BYTES).getLong() == offset ? next() : null;
            if (batch != null) return batch;
        }
        return null;
    }

    private ByteBuffer peek(int count) throws IOException {
        if (position + count > windowPosition + window.capacity()) {
            window = ByteBuffer.allocate((int) Math.min(sizeBytes - position, Math.max(count, WINDOW_BYTES)));
            windowPosition = position;
            file.readFully(window, position, window.capacity());
        }
        return window.slice((int) (position - windowPosition), count);
    }
}
