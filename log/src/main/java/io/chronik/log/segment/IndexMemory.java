package io.chronik.log.segment;

import io.chronik.base.MemoryPool;
import io.chronik.log.file.RecentBatches;
import org.jspecify.annotations.Nullable;

/// Counts what one log keeps in memory to find batches in its active segment, which grows with the data written,
/// against the node's limit for all logs. No write is rejected for it. Over the limit the log indexes fewer batches
/// instead, and a read scans more headers. Owned by the log's lane.
public final class IndexMemory {
    private static final int SPARSE_INTERVAL_BYTES = 512 * 1024;
    /// This much is part of what a replica is estimated to cost.
    private static final long FREE_BYTES = 1_024;
    /// The pool is shared by all logs, so it is changed in steps and not with every append.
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

    /// `last` is the log's last segment now; null when it has none, or is closed.
    public void onChanged(@Nullable Segment last) {
        SegmentIndex index = last == null ? null : last.index();
        // The arrays of an index double when they are full.
        long bytes = last == null || index == null
                ? 0
                : 2 * index.sizeBytes() + RecentBatches.sizeBytes(last.file().recent());
        long counted = Math.max(0, bytes - FREE_BYTES) / STEP_BYTES * STEP_BYTES;
        pool.add(counted - countedBytes);
        countedBytes = counted;
    }
}
