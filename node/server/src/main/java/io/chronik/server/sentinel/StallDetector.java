package io.chronik.server.sentinel;

/// Measures how long the node has not responded, and decides whether it is stalled. Times are milliseconds of a
/// monotonic clock.
///
/// Only time in which the sentinel itself ran counts, so a pause of the whole machine is not a stall of the node.
final class StallDetector {
    private final long limitMs;
    private final long longestStepMs;
    private long seenMs;
    private long silentMs;
    private int factor = 1;

    /// The node counts as stalled after `limitMs`. At most `longestStepMs` of the time between two calls of [#pass]
    /// counts.
    StallDetector(long limitMs, long longestStepMs, long nowMs) {
        this.limitMs = limitMs;
        this.longestStepMs = longestStepMs;
        this.seenMs = nowMs;
    }

    /// Advances the time without a response.
    void pass(long nowMs) {
        silentMs += Math.clamp(nowMs - seenMs, 0, longestStepMs);
        seenMs = nowMs;
    }

    void onAnswer(long nowMs) {
        silentMs = 0;
        seenMs = nowMs;
    }

    /// The node's machine is so slow that the other nodes wait `newFactor` times as long for it.
    void extendBy(int newFactor) {
        factor = Math.max(1, newFactor);
    }

    boolean isTooLong() {
        return leftMs() == 0;
    }

    long silentMs() {
        return silentMs;
    }

    /// The time left until the node counts as stalled, or 0 if it does.
    long leftMs() {
        return Math.max(0, factor * limitMs - silentMs);
    }
}
