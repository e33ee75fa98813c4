package io.chronik.api.records;

import io.chronik.replication.Partition;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/// The partition replicas on this node. Thread-safe.
public interface LocalReplicas {
    Optional<Partition> find(TopicIdPartition id);

    /// `source` is asked before each deletion of records.
    void addHoldSource(HoldSource source);

    /// The node's access to the object store, if it is a `type`.
    <T> Optional<T> remoteStorageAs(Class<T> type);
}
