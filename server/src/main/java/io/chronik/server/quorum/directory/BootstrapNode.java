package io.chronik.server.quorum.directory;

import io.chronik.server.config.HostPort;
import org.apache.kafka.common.Uuid;

/// A node with an empty data directory. It keeps `directoryId` until it belongs to a cluster; `address` is where it
/// says that others reach its internal listener.
public record BootstrapNode(int id, Uuid directoryId, HostPort address) {}
