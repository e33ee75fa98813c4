package io.chronik.host.config;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An address that this node listens on. If `advertised` is null, clients get the address that they connected to.
public record Listener(
        String name,
        String securityProtocol,
        HostPort bind,
        @Nullable HostPort advertised) {
    public Optional<HostPort> advertisedAddress() {
        return Optional.ofNullable(advertised);
    }
}
