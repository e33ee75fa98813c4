package io.chronik.search.index;

/// The read rate that all indexes of a node share. Readers pay afterwards, in the order in which they come.
/// Thread-safe.
final class Throttle {
    private static final int MIN_READ_BYTES = 1 << 10;
    private static final int MAX_READ_BYTES = 1 << 20;

    /// The time that indexing itself takes is not lost to the rate.
    private static final long CREDIT_MS = 250;

    private double paidUntilMs = Double.NEGATIVE_INFINITY;

    /// Small enough for ten reads a second.
    static int readBytes(long bytesPerSecond) {
        return Math.clamp(bytesPerSecond / 10, MIN_READ_BYTES, MAX_READ_BYTES);
    }

    /// Returns when the reader may continue.
    synchronized long pay(long bytes, long bytesPerSecond, long nowMs) {
        paidUntilMs = Math.max(paidUntilMs, (double) (nowMs - CREDIT_MS)) + bytes * 1_000.0 / bytesPerSecond;
        return (long) paidUntilMs;
    }

    /// Forgets what was owed at another rate.
    synchronized void reset() {
        paidUntilMs = Double.NEGATIVE_INFINITY;
    }
}
