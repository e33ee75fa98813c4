package io.chronik.log.cleaner;

import java.util.function.BooleanSupplier;

/// One pass of `cleanup.policy=compact` over the sealed segments of a log. The log's lane prepares it
/// (`LogCompaction.prepare`). Then it goes in steps, each of which needs room for a segment or two: a background thread
/// runs one, and the lane applies its result (`LogCompaction.complete`). Reads and appends continue meanwhile.
public interface Compaction {
    /// Runs the next step, which writes compacted segments beside their sources. Slow and blocking. Call it on a thread
    /// that is never interrupted. After a failure, completing the step changes nothing, and ends the compaction.
    /// On a slow disk, it waits for its turns unless it `isUrgent` at that moment.
    void run(BooleanSupplier isUrgent);

    default void run() {
        run(() -> false);
    }

    /// Whether a step was completed, and another must be run and completed.
    boolean hasNextStep();

    /// Makes the current step the last.
    void stop();

    /// Instead of completing the step, because the log is closed. Its next recovery deletes the outputs.
    void abandon();

    /// The size of the segments that it reads.
    long sourceBytes();

    /// Whether it has run, and has left records for the next one because it could not map more keys.
    boolean isPartial();
}
