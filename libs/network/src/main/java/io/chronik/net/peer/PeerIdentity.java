package io.chronik.net.peer;

import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;

/// The sender's identity, and the node that it expects to reach. Any other node rejects the connection (KIP-1242),
/// which matters because ports are reused by other nodes and clusters.
///
/// @param clientId identifies this node in the peer's log
/// @param clusterId empty while the cluster is not known
/// @param nodeId the expected node, or -1 for any
record PeerIdentity(String clientId, Optional<String> clusterId, int nodeId) {
    static final int ANY_NODE = -1;

    /// The client id of `Impersonation.OF_NODE`, whose package depends on this one.
    static final String NODE_AS_CLIENT = "chronik-for-7f000001-4e6f64653a73656c66-chronik-node";

    ApiVersionsRequestData greeting() {
        ApiVersionsRequestData greeting =
                new ApiVersionsRequestData().setClientSoftwareName("chronik").setClientSoftwareVersion("node");
        if (nodeId == ANY_NODE || clusterId.isEmpty()) return greeting;
        return greeting.setClusterId(clusterId.get()).setNodeId(nodeId);
    }
}
