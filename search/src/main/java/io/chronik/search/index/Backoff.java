package io.chronik.search.index;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// When to repeat something that has failed, and why it has.
final class Backoff {
    private static final long FIRST_DELAY_MS = 50;

    private final long maxDelayMs;
    private final long quietMs;
    private @Nullable String reason;
    private long sinceMs;
    private long delayMs;
    private long retryAtMs;

    /// @param quietMs how long a failure must last to be a [#problem]
    Backoff(long maxDelayMs, long quietMs) {
        this.maxDelayMs = maxDelayMs;
        this.quietMs = quietMs;
    }

    void fail(String why, long nowMs) {
        if (reason == null) sinceMs = nowMs;
        delayMs = reason == null ? FIRST_DELAY_MS : Math.min(maxDelayMs, delayMs * 2);
        retryAtMs = nowMs + delayMs;
        reason = why;
    }

    void succeed() {
        reason = null;
    }

    boolean isFailing() {
        return reason != null;
    }

    boolean isDue(long nowMs) {
        return reason == null || nowMs >= retryAtMs;
    }

    long delayMs() {
        return delayMs;
    }

    Optional<String> problem(long nowMs) {
        return nowMs - sinceMs >= quietMs ? Optional.ofNullable(reason) : Optional.empty();
    }
}
