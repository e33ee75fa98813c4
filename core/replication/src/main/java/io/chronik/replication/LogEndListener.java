package io.chronik.replication;

/// Called on the partition's lane after the leader has appended, which is what followers wait for. Must not block.
public interface LogEndListener {
    void onLogEnd(PartitionView view);
}
