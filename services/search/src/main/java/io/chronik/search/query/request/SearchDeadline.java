package io.chronik.search.query.request;

import io.chronik.search.mapping.SearchRefused;
import java.time.InstantSource;
import java.util.Optional;

/// Ends a search that exceeds its timeout, or whose thread is interrupted. A search never returns a partial result.
public final class SearchDeadline {
    public static final long MAX_TIMEOUT_MS = 30_000;

    private final InstantSource clock;
    private final long startMs;
    private final long nowMs;
    private final long requestedMs;

    public SearchDeadline(InstantSource clock, Optional<Element> timeout, Optional<Long> fixedNowMs) {
        this.clock = clock;
        startMs = clock.millis();
        nowMs = fixedNowMs.orElse(startMs);
        requestedMs = timeout.map(Durations::parseMs).orElse(MAX_TIMEOUT_MS);
        if (requestedMs < 1) throw SearchRefused.invalid("[timeout] must be at least 1ms.");
    }

    /// Whether the request asks for more time than a search may take.
    public boolean isShortened() {
        return requestedMs > MAX_TIMEOUT_MS;
    }

    /// The value of `now` in date math.
    public long nowMs() {
        return nowMs;
    }

    public long elapsedMs() {
        return Math.max(0, clock.millis() - startMs);
    }

    public void check() {
        if (Thread.currentThread().isInterrupted())
            throw new SearchRefused(400, "task_cancelled_exception", "The search was cancelled.");
        long timeoutMs = Math.min(requestedMs, MAX_TIMEOUT_MS);
        if (elapsedMs() > timeoutMs) {
            throw new SearchRefused(
                    408,
                    "search_timeout_exception",
                    "The search exceeded its timeout of " + timeoutMs + " ms. Narrow the query"
                            + (timeoutMs < MAX_TIMEOUT_MS ? ", or raise [timeout]." : "."));
        }
    }
}
