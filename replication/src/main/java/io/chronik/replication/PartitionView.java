package io.chronik.replication;

import io.chronik.log.producer.LastStableOffset;
import io.chronik.log.read.LogView;

/// The immutable state of a replica, which its lane publishes after each change for other threads.
///
/// Consumers may read below `highWatermark`, and `read_committed` consumers below `lso`, the last stable offset.
/// `servesLatest` is true once a leader's high watermark has reached the end offset that its log had at the
/// election. Before that, the high watermark may be lower than what the previous leader acknowledged.
public record PartitionView(
        Assignment assignment, Role role, long highWatermark, LastStableOffset lso, boolean servesLatest, LogView log) {
    public enum Role {
        LEADING,
        FOLLOWING,
        /// No metadata has arrived yet, the partition has no leader, or this node is not a replica.
        IDLE
    }

    public boolean leading() {
        return role == Role.LEADING;
    }

    public int leaderEpoch() {
        return assignment.leaderEpoch();
    }

    public long lastStableOffset() {
        return lso.offset();
    }
}
