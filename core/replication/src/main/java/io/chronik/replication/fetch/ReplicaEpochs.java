package io.chronik.replication.fetch;

import io.chronik.log.epoch.LeaderEpochHistory;

/// The leader epochs of a replica's committed offsets, from its log start offset on.
///
/// @param isInSync whether the replica is in the ISR
/// @param isComplete false if it has left out epochs that are not committed or confirmed yet
public record ReplicaEpochs(LeaderEpochHistory history, long startOffset, boolean isInSync, boolean isComplete) {
    /// Whether neither replica can learn an epoch from the other.
    public boolean agreesWith(ReplicaEpochs other) {
        long offset = Math.max(startOffset, other.startOffset);
        return history.from(offset).equals(other.history.from(offset));
    }
}
