package io.chronik.search.index;

/// Decides how long a search waits for the indexer. Normally it waits for a round that starts after it, so that it
/// finds every record that was acknowledged before it. Not thread-safe.
final class SearchWaits {
    /// An indexer whose round lasts longer is behind, and searches do not wait for it.
    static final long MAX_WAIT_MS = 500;

    /// Under a steady load, each search would pay for a new segment. Once waiting has used up its allowance, a view
    /// of this age is good enough.
    static final long MAX_AGE_MS = 400;

    private static final double ALLOWANCE_PER_MS = 0.02;
    private static final double MAX_ALLOWANCE_MS = 1_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private long requested;
    private long served;
    private long roundServes;
    private long roundStartMs = NEVER;
    private boolean isInRound;
    private boolean isAwaited;
    private long visibleAsOfMs = NEVER;
    private long changedMs = NEVER;
    private double allowanceMs = MAX_ALLOWANCE_MS;
    private long allowanceAsOfMs = NEVER;

    /// Returns the ticket of a new search.
    long request(long nowMs) {
        allowanceMs = Math.min(MAX_ALLOWANCE_MS, allowanceMs + (nowMs - allowanceAsOfMs) * ALLOWANCE_PER_MS);
        allowanceAsOfMs = nowMs;
        requested++;
        if (allowanceMs <= 0 && nowMs - visibleAsOfMs <= MAX_AGE_MS) return served;
        isAwaited = true;
        return requested;
    }

    boolean isServed(long ticket) {
        return served >= ticket;
    }

    /// Whether the ticket, which [#request] has just returned, is for an older view.
    boolean isPostponed(long ticket) {
        return ticket < requested;
    }

    /// When a search that began at `sinceMs` stops waiting.
    long deadlineMs(long sinceMs) {
        return (isInRound ? Math.min(sinceMs, roundStartMs) : sinceMs) + MAX_WAIT_MS;
    }

    void onWaited(long sinceMs, long nowMs) {
        if (changedMs >= sinceMs) allowanceMs = Math.max(-MAX_WAIT_MS, allowanceMs - (nowMs - sinceMs));
    }

    /// Whether a search wants the next round to start at once.
    boolean isAwaited() {
        return isAwaited;
    }

    /// Returns whether a search has come since the last round, so that this one must end with a refresh.
    boolean startRound(long nowMs) {
        isInRound = true;
        isAwaited = false;
        roundStartMs = nowMs;
        roundServes = requested;
        return requested > served;
    }

    void endRound(boolean hasRead, long nowMs) {
        isInRound = false;
        if (hasRead) changedMs = nowMs;
        if (roundServes > served) visibleAsOfMs = roundStartMs;
        served = roundServes;
    }
}
