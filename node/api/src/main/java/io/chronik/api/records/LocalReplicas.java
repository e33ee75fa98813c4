package io.chronik.api.records;

import io.chronik.log.space.DiskSpace;
import io.chronik.objectstore.ClusterStore;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.ReplicaWriter;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/// The partition replicas on this node. Thread-safe.
public interface LocalReplicas {
    Optional<ReadOnlyReplica> readOnly(TopicIdPartition id);

    /// The writer for a service that keeps its state in an internal topic.
    Optional<ReplicaWriter> writer(TopicIdPartition id);

    /// `source` is asked before each deletion of records.
    void addHoldSource(HoldSource source);

    /// The owner of the data directory's disk space. Whatever writes there asks it.
    DiskSpace space();

    /// The node's access to the object store. Empty without the feature `tiers`.
    Optional<ClusterStore> clusterStore();
}
