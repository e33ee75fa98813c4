package io.chronik.quorum.address;

import io.chronik.host.config.HostPort;
import io.chronik.metadata.NodeImage;
import java.util.Optional;

/// The address of a node's internal listener; as text `ID@HOST:PORT`.
public record NodeAddress(int nodeId, HostPort address) {
    /// The address that `node` has registered for the listener of that name.
    public static Optional<NodeAddress> registered(NodeImage node, String listener) {
        return node.endpoints().stream()
                .filter(endpoint -> endpoint.listener().equals(listener))
                .map(endpoint -> new NodeAddress(node.id(), new HostPort(endpoint.host(), endpoint.port())))
                .findFirst();
    }

    /// @throws IllegalArgumentException when `text` is not of that form
    public static NodeAddress parse(String text) {
        int at = text.indexOf('@');
        Optional<HostPort> address = at < 0 ? Optional.empty() : HostPort.parse(text.substring(at + 1));
        if (address.isEmpty()) throw new IllegalArgumentException(text + " is not ID@HOST:PORT");
        return new NodeAddress(Integer.parseInt(text.substring(0, at).strip()), address.get());
    }

    @Override
    public String toString() {
        return nodeId + "@" + address;
    }
}
