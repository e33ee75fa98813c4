package io.chronik.server.clock;

import java.nio.ByteBuffer;

/// What one machine's clock shows.
///
///     wallMs int64 | retentionMs int64 | isAgreed int8
///
/// @param retentionMs the same without a recent forward jump
/// @param isAgreed whether another clock has confirmed it
record ClockReading(long wallMs, long retentionMs, boolean isAgreed) {
    static final int SIZE_BYTES = 2 * Long.BYTES + 1;

    static ClockReading decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new ClockReading(in.getLong(), in.getLong(), in.get() != 0);
    }

    byte[] encode() {
        return ByteBuffer.allocate(SIZE_BYTES)
                .putLong(wallMs)
                .putLong(retentionMs)
                .put((byte) (isAgreed ? 1 : 0))
                .array();
    }

    /// As offsets to a monotonic clock, which stay the same as time passes.
    ClockReading relativeTo(long steadyMs) {
        return new ClockReading(wallMs - steadyMs, retentionMs - steadyMs, isAgreed);
    }
}
