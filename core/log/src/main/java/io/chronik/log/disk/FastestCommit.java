package io.chronik.log.disk;

/// The shortest group commit of one kind in the last 30 to 60 s of its use, which is taken to have met no queue. It
/// takes two in a row, because one can find its bytes synced already. Not thread-safe.
final class FastestCommit {
    private static final long WINDOW_NS = 30_000_000_000L;

    private long currentNs = Long.MAX_VALUE;
    private long earlierNs = Long.MAX_VALUE;
    private long previousNs;
    private long beginNs;

    void onCommit(long durationNs, long nowNs) {
        long bothNs = Math.max(previousNs, durationNs);
        previousNs = durationNs;
        if (!isKnown() || nowNs - beginNs > WINDOW_NS) {
            beginNs = nowNs;
            earlierNs = currentNs;
            currentNs = bothNs;
        }
        currentNs = Math.min(currentNs, bothNs);
    }

    boolean isKnown() {
        return currentNs != Long.MAX_VALUE;
    }

    long durationNs() {
        return Math.min(currentNs, earlierNs);
    }
}
