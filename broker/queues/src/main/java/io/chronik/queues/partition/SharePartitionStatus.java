package io.chronik.queues.partition;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.QueueStatus.Hold;
import java.util.List;

/// What an operator sees of a share partition. Counts are offsets, so they include transaction markers and compacted
/// records that have not been read yet.
///
/// @param oldestDueOffset the oldest unfinished record that is not known to be delayed, or -1
/// @param records its dead ones are those that were ever copied to the dead-letter topic, which survives a failover
/// @param unread those of the waiting records that have not been read yet
/// @param overdue those of the waiting records that are due, and have not entered the window
/// @param restoring whether delayed records or the backlogs of keys are still being read from the log
/// @param holds by ascending offset
public record SharePartitionStatus(
        long startOffset,
        long oldestDueOffset,
        QueueCounts records,
        long unread,
        long overdue,
        boolean restoring,
        Stall stall,
        List<Hold> holds,
        Totals totals) {
    /// Why records outside the window are not delivered.
    public enum Stall {
        NONE,
        /// The window is full, mostly of records that consumers hold or can fetch.
        WINDOW_FULL,
        /// The window is full, mostly of records that wait for their next attempt.
        BACKING_OFF,
        /// The window is full, mostly of records that wait for their dead letter to be written.
        DEAD_LETTERS,
        /// The share coordinator does not confirm writes.
        STATE_WRITES,
        /// Too many records are delayed or wait for their key, for the partition or for the node's memory.
        PARKED_LIMIT,
        /// With order per key, too many keys wait for a delayed record.
        DELAYED_KEYS_LIMIT
    }
}
