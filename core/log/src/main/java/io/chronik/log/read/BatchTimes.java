package io.chronik.log.read;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.RecordCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Finds a record by timestamp inside one batch.
public final class BatchTimes {
    private BatchTimes() {}

    /// The first record of the batch at `at` that is in [startOffset, limitOffset) and not older than `timestampMs`.
    public static Optional<LogView.TimestampAndOffset> firstAtOrAfter(
            ByteBuffer batches, int at, long timestampMs, long startOffset, long limitOffset) throws IOException {
        long baseOffset = BatchHeader.baseOffset(batches, at);
        boolean logAppendTime = BatchHeader.isLogAppendTime(batches, at);
        int count = BatchHeader.recordCount(batches, at);
        try (RecordCursor cursor = RecordCursor.over(batches, at, RecordCursor.Caps.NONE)) {
            for (int i = 0; i < count; i++) {
                cursor.next();
                long offset = baseOffset + cursor.offsetDelta();
                long timestamp = logAppendTime ? BatchHeader.maxTimestamp(batches, at) : cursor.timestamp();
                if (offset >= limitOffset) break;
                if (offset >= startOffset && timestamp >= timestampMs) {
                    return Optional.of(
                            new LogView.TimestampAndOffset(timestamp, offset, BatchHeader.leaderEpoch(batches, at)));
                }
            }
        }
        return Optional.empty();
    }

    /// The largest timestamp of the records from `startOffset` on. The header's can belong to a deleted record.
    public static long maxTimestamp(ByteBuffer batches, int at, long startOffset) throws IOException {
        if (BatchHeader.recordCount(batches, at) == 0) return -1;
        long baseOffset = BatchHeader.baseOffset(batches, at);
        if (baseOffset >= startOffset || BatchHeader.isLogAppendTime(batches, at))
            return BatchHeader.maxTimestamp(batches, at);
        long max = -1;
        try (RecordCursor cursor = RecordCursor.over(batches, at, RecordCursor.Caps.NONE)) {
            for (int left = BatchHeader.recordCount(batches, at); left > 0; left--) {
                cursor.next();
                if (baseOffset + cursor.offsetDelta() >= startOffset) max = Math.max(max, cursor.timestamp());
            }
        }
        return max;
    }
}
