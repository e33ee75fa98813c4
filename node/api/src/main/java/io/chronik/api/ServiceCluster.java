package io.chronik.api;

import io.chronik.api.authorization.ClientSecurity;
import io.chronik.api.client.InternalClient;
import io.chronik.api.memory.ServiceMemory;
import io.chronik.api.records.CommitPause;
import io.chronik.api.records.LocalReplicas;
import io.chronik.api.request.ServiceRequests;
import io.chronik.metadata.source.ClusterMetadata;
import io.chronik.net.peer.PeerNetwork;
import java.util.concurrent.CompletableFuture;

/// What a service can use from the [install][Service#install] phase on, when the node has joined its cluster.
public interface ServiceCluster {
    ServiceNode node();

    default int nodeId() {
        return node().config().nodeId();
    }

    ServiceRequests apis();

    ClusterMetadata metadata();

    LocalReplicas replicas();

    CommitPause commits();

    /// Connections to the other nodes.
    PeerNetwork peers();

    /// The configuration for a Kafka client that connects to this cluster from within the node.
    InternalClient client();

    ClientSecurity security();

    ServiceMemory memory();

    /// Creates an internal topic unless it exists. Fails with COORDINATOR_NOT_AVAILABLE if that is not possible now.
    CompletableFuture<Void> ensureExists(String internalTopic);
}
