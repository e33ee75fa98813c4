package io.chronik.log.disk;

/// Finds how much bulk I/O a slow disk can take without delaying group commits (`docs/design/log.md`). The rate grows
/// while it is used up, and falls when commits queue. Thread-safe.
final class BulkRate {
    static final long UNLIMITED = Long.MAX_VALUE;
    static final long MIN_BYTES_PER_SECOND = 16 << 20;

    private static final long FIRST_BYTES_PER_SECOND = 32 << 20;
    private static final long PERIOD_NS = 100_000_000;
    private static final long IDLE_NS = 1_000_000_000;

    /// A disk that has written faster than this lately has no budget to share.
    private static final long SLOW_JOURNAL_NS = 400_000;

    /// A disk whose commits to the segment files, which decide until the journal is used, were faster than this has no
    /// budget to share.
    private static final long SLOW_FILES_NS = 1_000_000;

    /// A queued commit stands for the time since the one before, up to this multiple of its duration.
    private static final int SAMPLED_FACTOR = 10;

    private static final int QUEUED_FACTOR = 3;
    private static final double NS_PER_BYTE = 10;

    /// Whatever follows the log must be able to catch up.
    private static final double MIN_SHARE_OF_WRITES = 1.25;

    /// A burst of read-ahead or a pause of the process delays commits for a smaller part of a period.
    private static final double SATURATED_SHARE = 0.6;

    /// So many queued commits in a row, for so long, are no pause either. The rate then falls before the queue is long.
    private static final int SATURATED_COMMITS = 8;

    private static final long SATURATED_NS = 20_000_000;

    /// For so many periods after a fall, the rate leaves room for bursts of writes before it tries the limit again.
    private static final int HELD_PERIODS = 200;

    private static final double USED_SHARE = 0.85;
    private static final double FALL = 0.75;
    private static final double FAST_GROWTH = 1.1;
    private static final double GROWTH = 1.02;

    private double bytesPerSecond = FIRST_BYTES_PER_SECOND;

    /// The rate at which commits last queued, or 0.
    private double ceiling;

    private final FastestCommit journal = new FastestCommit();
    private final FastestCommit files = new FastestCommit();
    private long lastCommitNs;
    private boolean hasCommitted;

    private long periodBeginNs;
    private long periodBytes;
    private long periodBulkBytes;
    private double writtenPerSecond;
    private boolean hasLimited;

    /// How much of the period a commit was waiting in the disk's queue.
    private long queuedNs;

    private int queuedInRow;
    private long lastUnqueuedNs;
    private boolean hasFallen;
    private int heldPeriods;

    synchronized long bytesPerSecond(long nowNs) {
        boolean isSlow =
                journal.isKnown() ? journal.durationNs() >= SLOW_JOURNAL_NS : files.durationNs() >= SLOW_FILES_NS;
        boolean isShared = hasCommitted && nowNs - lastCommitNs < IDLE_NS && isSlow;
        return isShared ? (long) Math.max(bytesPerSecond, MIN_SHARE_OF_WRITES * writtenPerSecond) : UNLIMITED;
    }

    synchronized void onBulk(long bytes) {
        periodBulkBytes += bytes;
    }

    /// Bulk I/O has had to wait.
    synchronized void onLimited() {
        hasLimited = true;
    }

    synchronized void onCommit(long bytes, boolean isJournaled, long durationNs, long nowNs) {
        FastestCommit fastest = isJournaled ? journal : files;
        fastest.onCommit(durationNs, nowNs);
        if (hasCommitted && durationNs > QUEUED_FACTOR * fastest.durationNs() + bytes * NS_PER_BYTE) {
            // Overlapped commits count only once.
            queuedNs += Math.clamp(nowNs - lastCommitNs, 0, SAMPLED_FACTOR * durationNs);
            queuedInRow++;
        } else {
            queuedInRow = 0;
            lastUnqueuedNs = nowNs;
        }
        if (!hasCommitted) periodBeginNs = nowNs;
        hasCommitted = true;
        lastCommitNs = nowNs;
        periodBytes += bytes;
        long periodNs = nowNs - periodBeginNs;
        boolean hasQueue = !hasFallen && queuedInRow >= SATURATED_COMMITS && nowNs - lastUnqueuedNs >= SATURATED_NS;
        if (periodNs >= (hasQueue ? SATURATED_NS : PERIOD_NS))
            endPeriod(hasQueue || queuedNs > SATURATED_SHARE * periodNs, nowNs);
    }

    private void endPeriod(boolean isSaturated, long nowNs) {
        long periodNs = nowNs - periodBeginNs;
        double usedPerSecond = periodBulkBytes * 1e9 / periodNs;
        // The period after a fall still has the old queue.
        hasFallen = usedPerSecond > MIN_BYTES_PER_SECOND && isSaturated && !hasFallen;
        if (hasFallen) {
            // Below a known ceiling, the cause is rather a burst of writes, and the rate returns.
            if (heldPeriods == 0) {
                // The volume's saved allowance hides the last step of a fast growth.
                if (growsFast()) bytesPerSecond /= FAST_GROWTH;
                ceiling = bytesPerSecond;
                heldPeriods = HELD_PERIODS;
            }
            bytesPerSecond = Math.max(MIN_BYTES_PER_SECOND, FALL * bytesPerSecond);
        } else if (hasLimited && !isSaturated && usedPerSecond >= USED_SHARE * bytesPerSecond) grow();
        writtenPerSecond += (periodBytes * 1e9 / periodNs - writtenPerSecond) / 8;
        periodBeginNs = nowNs;
        periodBytes = 0;
        periodBulkBytes = 0;
        queuedNs = 0;
        hasLimited = false;
    }

    private void grow() {
        if (heldPeriods > 0) {
            heldPeriods--;
            bytesPerSecond = Math.max(bytesPerSecond, Math.min(GROWTH * bytesPerSecond, FALL * ceiling));
        } else bytesPerSecond *= growsFast() ? FAST_GROWTH : GROWTH;
    }

    private boolean growsFast() {
        return bytesPerSecond > FAST_GROWTH * ceiling;
    }
}
