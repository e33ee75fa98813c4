package io.chronik.simulator.links;

/// Cases that some seed with a standby must reach.
public enum FailoverCase {
    PLANNED,
    FORCED,
    FAILED_BACK,
    TRANSACTION_CARRIED_OVER,
    GROUP_REPEATS_RECORDS,
    OFFSET_MOVED_BACK,
    OFFSET_DELETED
}
