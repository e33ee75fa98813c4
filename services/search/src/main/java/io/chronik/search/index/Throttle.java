package io.chronik.search.index;

import io.chronik.base.ByteRateLimiter;
import org.jspecify.annotations.Nullable;

/// The read rate that all indexes of a node share. Readers pay afterwards, in the order in which they come.
/// Thread-safe.
final class Throttle {
    private static final int MIN_READ_BYTES = 1 << 10;
    private static final int MAX_READ_BYTES = 1 << 20;

    /// The time that indexing itself takes is not lost to the rate.
    private static final long CREDIT_MS = 250;

    private @Nullable ByteRateLimiter limiter;

    /// Small enough for ten reads a second.
    static int readBytes(long bytesPerSecond) {
        return Math.clamp(bytesPerSecond / 10, MIN_READ_BYTES, MAX_READ_BYTES);
    }

    /// Returns when the reader may continue.
    synchronized long pay(long bytes, long bytesPerSecond, long nowMs) {
        if (limiter == null) limiter = new ByteRateLimiter(bytesPerSecond, CREDIT_MS, nowMs);
        limiter.setRate(bytesPerSecond, nowMs);
        limiter.take(bytes, nowMs);
        return nowMs + limiter.usedUpForMs(nowMs);
    }

    /// Forgets what was owed at another rate.
    synchronized void reset() {
        limiter = null;
    }
}
