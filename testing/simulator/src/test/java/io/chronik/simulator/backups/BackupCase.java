package io.chronik.simulator.backups;

/// Cases that some seed with backups must reach.
public enum BackupCase {
    POINT_UNDER_FAULTS,
    PARTIAL_POINT,
    POINT_RENEWED,
    POINT_EXPIRED,
    ONLY_A_POINT_NEEDS_AN_OBJECT,
    OPEN_TRANSACTION_ABORTED,
    TRANSACTION_RESTORED_WHOLE,
    COMPACTED_COPY_RESTORED,
    OFFSET_RESTORED
}
