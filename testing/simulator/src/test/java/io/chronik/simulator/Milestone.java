package io.chronik.simulator;

/// Cases that some seed must reach, or the seeds prove too little. Queues, tiers and links have their own lists.
public enum Milestone {
    OFFSET_COMMITTED,
    TRANSACTION_COMMITTED,
    PARTITION_CHANGED_OWNER,
    COORDINATOR_COMPACTED,
    TOMBSTONE_PURGED,
    EPOCH_BEGINS_IN_GAP,
    TIERED_AFTER_COMPACTION,
    FINALIZED_UNDER_FAULTS,
    UNCLEAN_ELECTION,
    MOVED_UNDER_FAULTS,
    UNDELETED,
    PURGED,
    MARKER_MISSED_IN_TRASH,
    JOBS_EXPIRED,
    ABSENT_FOR_A_MONTH,
    OFFSETS_EXPIRED,
    VOLUME_AWAITED,
    RECOVERY_ENDED_TRANSACTION
}
