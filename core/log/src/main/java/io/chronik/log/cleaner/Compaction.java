package io.chronik.log.cleaner;

import java.util.function.BooleanSupplier;

/// One pass of `cleanup.policy=compact` over the sealed segments of a log. The log's lane prepares it
/// (`LogCompaction.prepare`), a background thread runs it, and the lane applies the result
/// (`LogCompaction.complete`). Reads and appends continue meanwhile.
public interface Compaction {
    /// Reads the segments and writes the compacted ones next to them. Slow and blocking. Call it once, on a thread
    /// that is never interrupted. A failure is logged, and completing the compaction then changes nothing.
    /// On a slow disk, it waits for its turns unless it `isUrgent` at that moment.
    void run(BooleanSupplier isUrgent);

    default void run() {
        run(() -> false);
    }

    /// The size of the segments that it reads.
    long sourceBytes();

    /// Whether it has run, and has left records for the next one because it could not map more keys.
    boolean isPartial();
}
