package io.chronik.replication;

/// Called on the partition's lane after every change that a consumer can see: of the high watermark, the last
/// stable offset, the log start offset, the role or the assignment, and after a truncation. Must not block.
@FunctionalInterface
public interface HighWatermarkListener {
    void onChange(PartitionView view);
}
