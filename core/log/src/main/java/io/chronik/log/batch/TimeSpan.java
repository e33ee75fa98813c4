package io.chronik.log.batch;

import java.nio.ByteBuffer;

/// The timestamps of consecutive records.
///
/// @param latenessMs the most by which a record is older than one before it; 0 if they are in order
public record TimeSpan(long minMs, long maxMs, long latenessMs) {
    /// The span of no records.
    public static final TimeSpan EMPTY = new TimeSpan(Long.MAX_VALUE, Long.MIN_VALUE, 0);

    /// The span of the stored batch at `at`. Decompresses the batch if necessary.
    public static TimeSpan of(ByteBuffer batches, int at) {
        if (BatchHeader.isControl(batches, at)) return EMPTY;
        if (BatchHeader.isLogAppendTime(batches, at)) return at(BatchHeader.maxTimestamp(batches, at));
        Builder span = new Builder();
        try (RecordCursor cursor = RecordCursor.over(batches, at, RecordCursor.Caps.NONE)) {
            for (int left = BatchHeader.recordCount(batches, at); left > 0; left--) {
                cursor.next();
                span.add(cursor.timestamp());
            }
        }
        return span.build();
    }

    static TimeSpan at(long timestampMs) {
        return new TimeSpan(timestampMs, timestampMs, 0);
    }

    /// The span of these records followed by the `later` ones.
    public TimeSpan then(TimeSpan later) {
        return new TimeSpan(
                Math.min(minMs, later.minMs),
                Math.max(maxMs, later.maxMs),
                Math.max(Math.max(latenessMs, later.latenessMs), excess(maxMs, later.minMs)));
    }

    /// How much greater `a` is than `b`, from 0 to `Long.MAX_VALUE`.
    private static long excess(long a, long b) {
        if (a <= b) return 0;
        return a - b < 0 ? Long.MAX_VALUE : a - b;
    }

    static final class Builder {
        private long minMs = Long.MAX_VALUE;
        private long maxMs = Long.MIN_VALUE;
        private long latenessMs;

        void add(long timestampMs) {
            minMs = Math.min(minMs, timestampMs);
            if (timestampMs >= maxMs) maxMs = timestampMs;
            else latenessMs = Math.max(latenessMs, excess(maxMs, timestampMs));
        }

        TimeSpan build() {
            return new TimeSpan(minMs, maxMs, latenessMs);
        }
    }
}
