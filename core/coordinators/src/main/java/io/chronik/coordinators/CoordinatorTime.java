package io.chronik.coordinators;

import java.util.function.LongSupplier;
import org.apache.kafka.common.utils.Time;

/// The cluster's time, as Kafka's coordinator runtime takes it.
///
/// @param expiryNowMs the time by which stored state expires, which is earlier while a clock is in doubt
public record CoordinatorTime(LongSupplier nowMs, LongSupplier expiryNowMs) implements Time {
    /// How much longer than configured a coordinator that runs on `time` must keep its state now.
    public static long doubtMs(Time time) {
        return time instanceof CoordinatorTime(var now, var expiry)
                ? Math.max(0, now.getAsLong() - expiry.getAsLong())
                : 0;
    }

    @Override
    public long milliseconds() {
        return nowMs.getAsLong();
    }

    @Override
    public long nanoseconds() {
        return SYSTEM.nanoseconds();
    }

    @Override
    public void sleep(long ms) {
        SYSTEM.sleep(ms);
    }
}
