package io.chronik.quorum.directory;

import io.chronik.host.config.HostPort;
import org.apache.kafka.common.Uuid;

/// A node with an empty data directory that takes part in bootstrapping a cluster. It will keep `directoryId` when
/// it joins. `address` is the advertised address of its internal listener.
public record BootstrapNode(int id, Uuid directoryId, HostPort address) {}
