package io.chronik.partitions.replica;

import io.chronik.partitions.api.records.PartitionLookup;
import org.apache.kafka.common.Uuid;

/// Finds the local replica for a partition in a follower's request. Any thread.
@FunctionalInterface
public interface ReplicaLookup {
    PartitionLookup.Found find(Uuid topicId, int partition);
}
