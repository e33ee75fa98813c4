package io.chronik.server.replica;

import io.chronik.server.api.records.PartitionLookup;
import org.apache.kafka.common.Uuid;

/// Finds the local replica for a partition in a follower's request. Any thread.
@FunctionalInterface
public interface ReplicaLookup {
    PartitionLookup.Found find(Uuid topicId, int partition);
}
