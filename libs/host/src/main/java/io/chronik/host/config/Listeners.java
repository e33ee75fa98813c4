package io.chronik.host.config;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// All listeners of a node: the client listeners in the configured order, the internal listener for other nodes,
/// and the HTTP listener and the schema registry's own listener unless they are off.
public record Listeners(
        List<Listener> clients,
        Listener internal,
        @Nullable HostPort http,
        @Nullable HostPort registry) {
    public Listeners {
        clients = List.copyOf(clients);
    }

    public Optional<HostPort> httpAddress() {
        return Optional.ofNullable(http);
    }

    public Optional<HostPort> registryAddress() {
        return Optional.ofNullable(registry);
    }

    public Listeners withInternalAdvertised(HostPort address) {
        Listener known = new Listener(internal.name(), internal.securityProtocol(), internal.bind(), address);
        return new Listeners(clients, known, http, registry);
    }
}
