package io.chronik.quorum;

import org.apache.kafka.common.Uuid;

/// The identity of a node for the life of its data directory: its cluster, its node id and its directory id. A
/// different disk under the same node id is recognized by its directory id (KIP-858).
public record NodeIdentity(QuorumId quorum, int nodeId, Uuid directoryId) {

    /// An identity in a cluster that has never been recovered.
    public NodeIdentity(String clusterId, int nodeId, Uuid directoryId) {
        this(QuorumId.original(clusterId), nodeId, directoryId);
    }

    /// The id that clients see.
    public String clusterId() {
        return quorum.clusterId();
    }

    /// What this node sends as its cluster id to other nodes.
    public String internalClusterId() {
        return quorum.toString();
    }
}
