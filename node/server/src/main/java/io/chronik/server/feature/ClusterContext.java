package io.chronik.server.feature;

import io.chronik.coordinators.CoordinatorTime;
import io.chronik.server.api.AdvertisedAddress;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.coordinator.Coordinators;
import io.chronik.server.history.Sampler;
import io.chronik.server.impersonation.InternalClient;
import io.chronik.server.isolation.FeatureGuard;
import io.chronik.server.memory.NodeMemory;
import io.chronik.server.partitions.PartitionRegistry;
import io.chronik.server.peer.PeerAddresses;
import io.chronik.server.peer.PeerNetwork;
import io.chronik.server.security.NodeSecurity;

/// What a feature can use from the [install][Feature#install] phase on, when the node has joined its cluster. No
/// replica is open yet, so a listener that is added in this phase misses no change of leadership.
///
/// @param metadata the cluster's metadata, listeners for its changes, and requests to the controller
/// @param replicas the partition replicas on this node
/// @param peers connections to the other nodes
/// @param peerAddresses the addresses of their internal listeners
/// @param clientAddresses the addresses at which clients reach the nodes
/// @param client the configuration for a Kafka client that connects to this cluster from within the node
/// @param sampler periodic measurements for the history that the console shows
public record ClusterContext(
        NodeContext node,
        ApiRegistry apis,
        Coordinators coordinators,
        MetadataService metadata,
        PartitionRegistry replicas,
        PeerNetwork peers,
        PeerAddresses peerAddresses,
        AdvertisedAddress clientAddresses,
        InternalClient client,
        NodeSecurity security,
        NodeMemory memory,
        Sampler sampler) {

    public int nodeId() {
        return node.config().nodeId();
    }

    public CoordinatorTime coordinatorTime() {
        return new CoordinatorTime(node.clock()::nowMs, node.clock()::retentionNowMs);
    }

    ClusterContext guardedBy(FeatureGuard guard) {
        if (!guard.isOptional()) return this;
        return new ClusterContext(
                node.guardedBy(guard),
                apis.guardedBy(guard),
                coordinators,
                new GuardedMetadata(metadata, guard),
                replicas,
                peers,
                peerAddresses,
                clientAddresses,
                client,
                security,
                memory,
                sampler);
    }
}
