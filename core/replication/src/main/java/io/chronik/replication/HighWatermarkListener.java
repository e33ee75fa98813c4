package io.chronik.replication;

/// Called on the partition's lane after a change of the high watermark, the log start offset, the role or the
/// assignment, and after a truncation. Must not block.
@FunctionalInterface
public interface HighWatermarkListener {
    void onChange(PartitionView view);
}
