package io.chronik.server.config;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// All listeners of a node: the client listeners in the configured order, the internal listener for other nodes,
/// and the HTTP listener unless it is off.
public record Listeners(
        List<Listener> clients, Listener internal, @Nullable HostPort http) {
    public Listeners {
        clients = List.copyOf(clients);
    }

    public Optional<HostPort> httpAddress() {
        return Optional.ofNullable(http);
    }

    public Listeners withInternalAdvertised(HostPort address) {
        Listener known = new Listener(internal.name(), internal.securityProtocol(), internal.bind(), address);
        return new Listeners(clients, known, http);
    }
}
