package io.chronik.metadata;

import org.apache.kafka.common.Uuid;

/// Changes to the balancer's state. All require [MetadataVersions#OPERATIONS]. The moves themselves are ordinary
/// reassignments.
public sealed interface BalancingCommand extends Command {
    record SetRebalance(Rebalance rebalance) implements BalancingCommand {}

    /// Sets the replication factor that the balancer brings the topic's partitions to.
    record BeginResize(Uuid topicId, int replicationFactor) implements BalancingCommand {}

    /// The change of a replication factor is complete or cancelled, or its topic is gone.
    record EndResize(Uuid topicId) implements BalancingCommand {}
}
