package io.chronik.partitions.repair;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogView;
import java.nio.ByteBuffer;

/// Decides which of another replica's batches are those that `log` has lost. Two logs that have the same leader
/// epoch at an offset are the same up to there, and so are two logs where both are committed. Pure.
///
/// @param committedEndOffset below it, `log` has whatever is committed
/// @param uncleanEpoch what was committed before this leader epoch may have been replaced since
record ReplicaMatch(LogView log, long toOffset, long committedEndOffset, int uncleanEpoch) {
    /// -1 if the log does not have the offset, or has never seen its batch.
    static int certainEpochAt(LogView log, long offset) {
        return log.seenFrom(offset) == offset ? log.epochAt(offset).orElse(-1) : -1;
    }

    /// The nearest offset whose leader epoch vouches for all that is wanted.
    long proofOffset() {
        return log.seenFrom(toOffset - 1);
    }

    /// The match for two ISR members, neither of which has anything that an unclean election has replaced.
    ReplicaMatch inOneHistory() {
        return new ReplicaMatch(log, toOffset, committedEndOffset, -1);
    }

    /// The first batches of `copy`, as far as they are proven.
    ByteBuffer proven(RangeCopy copy) {
        ByteBuffer batches = copy.batches();
        int proofEpoch = certainEpochAt(log, proofOffset());
        if (proofEpoch >= 0 && proofEpoch == copy.proofEpoch()) return batches;
        // What this log has committed before an unclean election says nothing about the new history.
        long committedOffset = log.epochAt(committedEndOffset - 1).orElse(-1) >= uncleanEpoch
                ? Math.min(committedEndOffset, copy.highWatermark())
                : 0;
        int end = 0;
        for (int at = 0, next; at < batches.limit(); at = next) {
            next = at + (int) BatchHeader.sizeBytes(batches, at);
            long offset = BatchHeader.lastOffset(batches, at);
            int epoch = BatchHeader.leaderEpoch(batches, at);
            // The leader that wrote this log's next known batch had written this one before.
            boolean sameLeader = epoch == certainEpochAt(log, log.seenFrom(offset));
            boolean committed = offset < committedOffset && epoch >= uncleanEpoch;
            if (sameLeader || committed) end = next;
        }
        return batches.slice(0, end);
    }
}
