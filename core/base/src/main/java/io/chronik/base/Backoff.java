package io.chronik.base;

/// Delays between attempts that double from `firstMs` up to `maxMs`.
public record Backoff(long firstMs, long maxMs) {
    public static final Backoff OFF = new Backoff(0, 0);

    /// The delay that follows `previousMs`, which is 0 before the first failure.
    public long after(long previousMs) {
        return Math.min(maxMs, Math.max(firstMs, previousMs > maxMs / 2 ? maxMs : 2 * previousMs));
    }

    /// The delay after a failure that follows `earlierCount` others.
    public long afterFailures(int earlierCount) {
        long delayMs = after(0);
        for (int i = 0; i < Math.min(earlierCount, Long.SIZE); i++) delayMs = after(delayMs);
        return delayMs;
    }
}
