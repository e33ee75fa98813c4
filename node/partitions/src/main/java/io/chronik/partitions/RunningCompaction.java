package io.chronik.partitions;

import java.util.function.LongSupplier;

/// Decides whether a compaction may no longer yield to the commits on a slow disk (`docs/design/log.md`).
final class RunningCompaction {
    /// By default, half of the sources are new records. The logs may grow by half as much, so that a backlog shrinks.
    private static final int GROWTH_DIVISOR = 4;

    private static final long UNKNOWN = -1;

    private final long sourceBytes;
    private final LongSupplier compactedBytes;
    private long firstBytes = UNKNOWN;
    private boolean isUrgent;

    /// `compactedBytes` is the size of all compacted replicas, because they share one thread.
    RunningCompaction(long sourceBytes, LongSupplier compactedBytes) {
        this.sourceBytes = sourceBytes;
        this.compactedBytes = compactedBytes;
    }

    /// Called by the compaction's thread, from the time that it is paced.
    boolean isUrgent() {
        if (isUrgent) return true;
        long bytes = compactedBytes.getAsLong();
        if (firstBytes == UNKNOWN) firstBytes = bytes;
        if (bytes - firstBytes > sourceBytes / GROWTH_DIVISOR) isUrgent = true;
        return isUrgent;
    }
}
