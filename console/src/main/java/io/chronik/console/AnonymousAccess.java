package io.chronik.console;

import io.chronik.server.config.HostPort;
import io.chronik.server.config.Listener;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.config.NodeSettings;
import io.chronik.server.http.Request.Client;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Who gets in without a name: nobody whom a listener of clients would turn away or who could reach none. The HTTP port
/// is often open wider than those, for probes and scrapers.
enum AnonymousAccess {
    NOBODY,
    FROM_THIS_MACHINE,
    EVERYBODY;

    static AnonymousAccess of(NodeConfig config) {
        List<Listener> listeners = config.listeners().clients();
        if (listeners.stream().anyMatch(listener -> asksForAName(listener, config.settings()))) return NOBODY;
        HostPort http = config.listeners().http();
        return listeners.stream().anyMatch(listener -> isAsOpen(listener.bind(), http)) ? EVERYBODY : FROM_THIS_MACHINE;
    }

    private static boolean asksForAName(Listener listener, NodeSettings settings) {
        return listener.securityProtocol().startsWith("SASL")
                || settings.ofListener(listener.name())
                        .text("ssl.client.auth")
                        .orElse("")
                        .equals("required");
    }

    private static boolean isAsOpen(HostPort clients, @Nullable HostPort http) {
        return clients.isWildcard() || (http != null && clients.host().equals(http.host()));
    }

    /// A trusted proxy counts as this machine: the operator has put it there to let others in.
    boolean admits(Client client) {
        return this == EVERYBODY
                || (this == FROM_THIS_MACHINE
                        && (client.isForwarded() || client.address().isLoopbackAddress()));
    }
}
