package io.chronik.log.segment;

import io.chronik.base.MemoryPool;
import io.chronik.log.file.RecentBatches;
import org.jspecify.annotations.Nullable;

/// Counts the memory of one log's active segment index against the node's limit for all logs. Appends are never
/// rejected for this limit. Instead, the log indexes fewer batches, and reads scan more headers. Owned by the log's
/// lane.
public final class IndexMemory {
    private static final int SPARSE_INTERVAL_BYTES = 512 * 1024;
    /// This much is already included in the estimated cost of a replica.
    private static final long FREE_BYTES = 1_024;
    /// All logs share the pool, so it is updated in steps and not on every append.
    private static final long STEP_BYTES = 512;

    private final MemoryPool pool;
    private long countedBytes;

    public IndexMemory(MemoryPool pool) {
        this.pool = pool;
    }

    public boolean isShort() {
        return !pool.fits(STEP_BYTES);
    }

    public static int sparse(int indexIntervalBytes) {
        return Math.max(indexIntervalBytes, SPARSE_INTERVAL_BYTES);
    }

    /// `last` is the log's last segment, or null if the log is empty or closed.
    public void onChanged(@Nullable Segment last) {
        SegmentIndex index = last == null ? null : last.index();
        // An index's arrays double when they are full, so count twice its size.
        long bytes = last == null || index == null
                ? 0
                : 2 * index.sizeBytes() + RecentBatches.sizeBytes(last.file().recent());
        long counted = Math.max(0, bytes - FREE_BYTES) / STEP_BYTES * STEP_BYTES;
        if (counted == countedBytes) return;
        pool.add(counted - countedBytes);
        countedBytes = counted;
    }
}
