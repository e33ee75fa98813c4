package io.chronik.log.cleaner;

/// One pass of `cleanup.policy=compact` over the sealed segments of a log. The log's lane prepares it
/// (`LogCompaction.prepare`), a background thread runs it, and the lane applies the result
/// (`LogCompaction.complete`). Reads and appends continue meanwhile.
public interface Compaction {
    /// Reads the segments and writes the compacted ones next to them. Slow and blocking. Call it once, on a thread
    /// that is never interrupted. A failure is logged, and completing the compaction then changes nothing.
    void run();
}
