package io.chronik.partitions.api;

import io.chronik.net.ClientConnection;
import java.util.Optional;

/// The address at which a client should reach a node: the one that it connected to, unless `advertised.listeners`
/// says otherwise. Thread-safe.
public interface AdvertisedAddress {
    /// Empty if the node is unknown or does not have the connection's listener. Such a node is not advertised.
    Optional<Endpoint> endpointFor(int nodeId, ClientConnection connection);

    record Endpoint(String host, int port) {}
}
