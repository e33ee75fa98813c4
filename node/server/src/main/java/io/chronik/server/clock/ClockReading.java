package io.chronik.server.clock;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;

/// What one machine's clock shows.
///
///     wallMs int64 | retentionMs int64 | isAgreed int8
///
/// @param retentionMs the same without a recent forward jump
/// @param isAgreed whether another clock has confirmed it
record ClockReading(long wallMs, long retentionMs, boolean isAgreed) {
    static ClockReading read(ByteBuffer in) {
        return new ClockReading(in.getLong(), in.getLong(), in.get() != 0);
    }

    void write(DataOutput out) throws IOException {
        out.writeLong(wallMs);
        out.writeLong(retentionMs);
        out.writeBoolean(isAgreed);
    }

    /// The reading as offsets to a monotonic clock, which stay the same as time passes.
    ClockReading relativeTo(long steadyMs) {
        return new ClockReading(wallMs - steadyMs, retentionMs - steadyMs, isAgreed);
    }
}
