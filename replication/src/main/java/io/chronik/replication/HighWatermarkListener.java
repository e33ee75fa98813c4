package io.chronik.replication;

/// Called on the partition's lane after a change that a waiting reader may care about, such as a new high watermark
/// or a change of leadership. Must not block.
@FunctionalInterface
public interface HighWatermarkListener {
    void onChange(PartitionView view);
}
