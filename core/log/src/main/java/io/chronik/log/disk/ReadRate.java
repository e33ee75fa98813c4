package io.chronik.log.disk;

/// Finds how fast a slow disk can be read without delaying group commits (`docs/design/log.md`). The rate grows while
/// readers use it up, and falls when commits queue. Thread-safe.
final class ReadRate {
    static final long UNLIMITED = Long.MAX_VALUE;
    static final long MIN_BYTES_PER_SECOND = 16 << 20;

    private static final long FIRST_BYTES_PER_SECOND = 32 << 20;
    private static final long PERIOD_NS = 100_000_000;
    private static final long IDLE_NS = 1_000_000_000;

    /// A disk that has written faster than this lately has no budget to share.
    private static final long SLOW_NS = 400_000;

    private static final long LATELY_NS = 30_000_000_000L;
    private static final int QUEUED_FACTOR = 3;
    private static final double NS_PER_BYTE = 10;

    /// Whatever follows the log must be able to catch up.
    private static final double MIN_SHARE_OF_WRITES = 1.25;

    /// A burst of read-ahead or a pause of the process delays commits for a smaller part of a period.
    private static final double SATURATED_SHARE = 0.6;

    private static final double USED_SHARE = 0.85;
    private static final double FALL = 0.7;
    private static final double FAST_GROWTH = 1.1;
    private static final double GROWTH = 1.02;
    private static final double SLOW_GROWTH = 1.002;

    private double bytesPerSecond = FIRST_BYTES_PER_SECOND;

    /// The rate at which commits last queued, or 0.
    private double ceiling;

    private long fastestNs = Long.MAX_VALUE;
    private long earlierFastestNs = Long.MAX_VALUE;
    private long latelyBeginNs;
    private long lastCommitNs;
    private boolean hasCommitted;

    private long periodBeginNs;
    private long periodBytes;
    private long periodReadBytes;
    private double writtenPerSecond;
    private boolean hasLimited;

    /// How much of the period a commit was waiting in the disk's queue.
    private long queuedNs;

    private boolean hasFallen;

    synchronized long bytesPerSecond(long nowNs) {
        boolean isShared = hasCommitted && nowNs - lastCommitNs < IDLE_NS && unqueuedNs() >= SLOW_NS;
        return isShared ? (long) Math.max(bytesPerSecond, MIN_SHARE_OF_WRITES * writtenPerSecond) : UNLIMITED;
    }

    synchronized void onRead(long bytes) {
        periodReadBytes += bytes;
    }

    /// A reader has had to wait.
    synchronized void onLimited() {
        hasLimited = true;
    }

    /// A journal write has ended.
    synchronized void onCommit(long bytes, long durationNs, long nowNs) {
        if (!hasCommitted || nowNs - latelyBeginNs > LATELY_NS) {
            latelyBeginNs = nowNs;
            earlierFastestNs = fastestNs;
            fastestNs = durationNs;
        }
        fastestNs = Math.min(fastestNs, durationNs);
        // Overlapped commits count only once.
        if (hasCommitted && durationNs > QUEUED_FACTOR * unqueuedNs() + bytes * NS_PER_BYTE)
            queuedNs += Math.clamp(nowNs - lastCommitNs, 0, durationNs);
        if (!hasCommitted) periodBeginNs = nowNs;
        hasCommitted = true;
        lastCommitNs = nowNs;
        periodBytes += bytes;
        if (nowNs - periodBeginNs >= PERIOD_NS) endPeriod(nowNs);
    }

    private void endPeriod(long nowNs) {
        long periodNs = nowNs - periodBeginNs;
        boolean isSaturated = queuedNs > SATURATED_SHARE * periodNs;
        // The period after a fall still has the old queue.
        hasFallen = hasLimited && isSaturated && !hasFallen;
        if (hasFallen) {
            ceiling = bytesPerSecond;
            bytesPerSecond = Math.max(MIN_BYTES_PER_SECOND, FALL * bytesPerSecond);
        } else if (hasLimited && !isSaturated && periodReadBytes * 1e9 / periodNs >= USED_SHARE * bytesPerSecond)
            bytesPerSecond *= growth();
        writtenPerSecond += (periodBytes * 1e9 / periodNs - writtenPerSecond) / 8;
        periodBeginNs = nowNs;
        periodBytes = 0;
        periodReadBytes = 0;
        queuedNs = 0;
        hasLimited = false;
    }

    private double growth() {
        if (bytesPerSecond > FAST_GROWTH * ceiling) return FAST_GROWTH;
        return bytesPerSecond > (FALL + 0.05) * ceiling && bytesPerSecond < 1.05 * ceiling ? SLOW_GROWTH : GROWTH;
    }

    private long unqueuedNs() {
        return Math.min(fastestNs, earlierFastestNs);
    }
}
