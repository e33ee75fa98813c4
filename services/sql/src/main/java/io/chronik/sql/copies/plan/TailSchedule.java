package io.chronik.sql.copies.plan;

/// Decides up to which offset a partition is due for copying: what it had at first sight, its closed segments, and the
/// active segment once that has settled or has waited for long. Not thread-safe.
public final class TailSchedule {
    /// An interval in multiples of the settling time. They bound the rate of small files, and the lag under constant
    /// writes.
    private static final int MIN_INTERVAL = 5;

    private static final int MAX_WAIT = 30;

    private final long settleMs;
    private long seenOffset = -1;
    private long changedMs;
    private long dueOffset;
    private long waitingSinceMs;
    private long nextTailMs = Long.MIN_VALUE;

    public TailSchedule(long settleMs) {
        this.settleMs = settleMs;
    }

    public long dueOffset(LeaderLog log, long nowMs) {
        long stable = log.stableOffset();
        if (seenOffset < 0) dueOffset = stable;
        if (stable != seenOffset) {
            if (dueOffset >= seenOffset) waitingSinceMs = nowMs;
            seenOffset = stable;
            changedMs = nowMs;
        }
        dueOffset = Math.min(stable, Math.max(dueOffset, log.sealedEndOffset()));
        boolean hasSettled = nowMs - changedMs >= settleMs && nowMs >= nextTailMs;
        if (dueOffset < stable && (hasSettled || nowMs - waitingSinceMs >= MAX_WAIT * settleMs)) {
            dueOffset = stable;
            nextTailMs = nowMs + MIN_INTERVAL * settleMs;
        }
        return dueOffset;
    }
}
