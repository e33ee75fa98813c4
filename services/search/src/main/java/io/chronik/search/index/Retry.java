package io.chronik.search.index;

import io.chronik.base.Backoff;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// When to repeat something that has failed, and why it has.
final class Retry {
    private static final long FIRST_DELAY_MS = 50;

    private final Backoff backoff;
    private final long quietMs;
    private @Nullable String reason;
    private long sinceMs;
    private long delayMs;
    private long retryAtMs;

    /// @param quietMs how long a failure must last to be a [#problem]
    Retry(long maxDelayMs, long quietMs) {
        this.backoff = new Backoff(FIRST_DELAY_MS, maxDelayMs);
        this.quietMs = quietMs;
    }

    void fail(String why, long nowMs) {
        if (reason == null) sinceMs = nowMs;
        delayMs = backoff.after(reason == null ? 0 : delayMs);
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
