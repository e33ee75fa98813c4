package io.chronik.links.fetch;

/// The delay before a retry, which doubles with each failure in a row.
final class Backoff {
    private static final long FIRST_MS = 50;
    private static final long MAX_MS = 2_000;

    private long nextMs = FIRST_MS;

    long nextDelayMs() {
        long delayMs = nextMs;
        nextMs = Math.min(MAX_MS, 2 * nextMs);
        return delayMs;
    }

    void reset() {
        nextMs = FIRST_MS;
    }
}
