package io.chronik.http.auth;

import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.http.protocol.Request.Client;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Who may use the API without authentication: only those who could also use a client listener without it. The HTTP
/// port is often reachable from more machines than the client listeners are, for probes and scrapers.
public enum AnonymousAccess {
    NOBODY,
    FROM_THIS_MACHINE,
    EVERYBODY;

    public static AnonymousAccess of(NodeConfig config) {
        return of(config, config.listeners().http());
    }

    /// The access for the port that is bound to `http`.
    public static AnonymousAccess of(NodeConfig config, @Nullable HostPort http) {
        List<Listener> listeners = config.listeners().clients();
        if (listeners.stream().anyMatch(listener -> requiresAuthentication(listener, config.settings()))) return NOBODY;

        return listeners.stream().anyMatch(listener -> isAsOpen(listener.bind(), http)) ? EVERYBODY : FROM_THIS_MACHINE;
    }

    private static boolean requiresAuthentication(Listener listener, NodeSettings settings) {
        return listener.securityProtocol().startsWith("SASL")
                || settings.ofListener(listener.name())
                        .text("ssl.client.auth")
                        .orElse("")
                        .equals("required");
    }

    private static boolean isAsOpen(HostPort clients, @Nullable HostPort http) {
        return clients.isWildcard() || (http != null && clients.host().equals(http.host()));
    }

    /// Whether it admits a direct connection from `peer`.
    public boolean admits(InetAddress peer) {
        return this == EVERYBODY || (this == FROM_THIS_MACHINE && peer.isLoopbackAddress());
    }

    /// A trusted proxy is treated like this machine, because the operator installed it to let others in.
    boolean admits(Client client) {
        return this == EVERYBODY
                || (this == FROM_THIS_MACHINE
                        && (client.isForwarded() || client.address().isLoopbackAddress()));
    }
}
