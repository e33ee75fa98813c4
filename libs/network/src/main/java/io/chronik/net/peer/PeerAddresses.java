package io.chronik.net.peer;

import io.chronik.host.config.HostPort;
import java.util.Optional;

/// Looks up the internal listeners of other nodes. Thread-safe.
@FunctionalInterface
public interface PeerAddresses {
    Optional<HostPort> internalAddress(int nodeId);

    /// Falls back to `second` for nodes that this does not know.
    default PeerAddresses or(PeerAddresses second) {
        return nodeId -> internalAddress(nodeId).or(() -> second.internalAddress(nodeId));
    }
}
