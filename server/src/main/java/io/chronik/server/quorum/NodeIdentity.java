package io.chronik.server.quorum;

import org.apache.kafka.common.Uuid;

/// The identity of a node for the life of its data directory: its cluster id, its node id and its directory id. A
/// different disk under the same node id is recognized by its directory id (KIP-858).
public record NodeIdentity(String clusterId, int nodeId, Uuid directoryId) {}
