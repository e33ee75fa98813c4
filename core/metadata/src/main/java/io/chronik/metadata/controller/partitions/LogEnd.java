package io.chronik.metadata.controller.partitions;

/// How a replica's durable log ends while its partition has no leader. It cannot change in `leaderEpoch`.
///
/// @param lastEpoch the leader epoch of the last record, or -1 if the log is empty
/// @param damageEndOffset the end of the last damaged range, or 0 if there is none
/// @param waitedMs how long this replica has been ready to lead
public record LogEnd(
        int node,
        int leaderEpoch,
        int lastEpoch,
        long endOffset,
        long highWatermark,
        long damageEndOffset,
        long waitedMs) {
    boolean isIntact() {
        return damageEndOffset == 0;
    }

    boolean isSameAs(LogEnd other) {
        return lastEpoch == other.lastEpoch && endOffset == other.endOffset;
    }
}
