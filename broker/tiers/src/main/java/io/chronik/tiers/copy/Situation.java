package io.chronik.tiers.copy;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.PartitionView;
import io.chronik.replication.holds.Deletion;
import io.chronik.tiers.format.Manifest;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/// All that the [Planner] knows about a partition.
///
/// @param view of a leader that `servesLatest`
/// @param log the remote log that `view` has
/// @param manifest of `log`, if it is in memory
/// @param nowMs the wall-clock time, read before `view`
/// @param expiry how far the holds let retention go
record Situation(
        PartitionView view,
        RemoteLog log,
        Optional<Manifest> manifest,
        TopicCopySettings topic,
        CopySettings node,
        long nowMs,
        long retentionNowMs,
        ToLongFunction<Deletion> expiry,
        Progress progress) {

    /// @param pendingMs how long the oldest stable record has waited for its upload
    /// @param completeMs see [UploadStatus]
    /// @param emptyEnd compaction has left no batch between the end of the copy and this offset
    record Progress(Goal goal, long pendingMs, long completeMs, long emptyEnd, Set<Flag> flags) {}

    enum Flag {
        /// Pending records do not wait for their interval.
        HURRIED,
        DISK_FILLING,
        UPLOADING,
        RETENTION_CHECK_DUE,
        /// The copy has damage that only a new one repairs.
        DAMAGED,
        /// The oldest object of the copy has reached the age at which erased values must leave it.
        AGED,
        /// An upload may write small segments again.
        MAY_MERGE,
        /// All replicas have all records of a restored copy.
        REPLICATED,
        /// A whole copy has failed, and no upload has succeeded since.
        WHOLE_COPY_FAILED
    }

    boolean has(Flag flag) {
        return progress.flags.contains(flag);
    }
}
