package io.chronik.postgres;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.http.auth.AnonymousAccess;
import io.chronik.sql.protocol.QueryPort;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings of the port.
///
/// @param tlsSource the client listener whose keys and TLS policy the port shares
/// @param heapBytes of the node, of which the sessions may take a share
public record PostgresConfig(
        HostPort bind,
        Listener tlsSource,
        AnonymousAccess anonymous,
        int maxConnections,
        long idleMs,
        long cursorIdleMs,
        long heapBytes) {
    static final String LISTENER = QueryPort.LISTENER;
    private static final String ALLOW = "chronik.insecure.listener.allow";

    /// @throws ConfigProblem if the address is malformed, or exposes an unsecured port
    ///     (`docs/design/security.md`)
    public static PostgresConfig of(NodeConfig config) {
        NodeSettings settings = config.settings();
        String text = settings.text(LISTENER).orElse("");
        int offset = settings.number("chronik.port.offset");
        HostPort bind = HostPort.parse(text)
                .filter(address -> address.port() + offset <= 65_535)
                .orElseThrow(() -> new ConfigProblem("Invalid value " + text + " for " + LISTENER
                        + ": must be host:port, as in 127.0.0.1:5432, or off"))
                .plus(offset);
        List<Listener> clients = config.listeners().clients();
        Optional<Listener> encrypted = Stream.of("SASL_SSL", "SSL")
                .flatMap(protocol -> clients.stream()
                        .filter(listener -> listener.securityProtocol().equals(protocol)))
                .findFirst();
        boolean isSecure = encrypted.isPresent() && AnonymousAccess.of(config, bind) == AnonymousAccess.NOBODY;
        if (!isSecure && !settings.flag(ALLOW)) bind = onLoopback(bind);
        return new PostgresConfig(
                bind,
                encrypted.orElse(clients.getFirst()),
                AnonymousAccess.of(config, bind),
                settings.number("chronik.sql.postgres.max.connections"),
                settings.longNumber("chronik.sql.postgres.max.idle.ms"),
                settings.longNumber("chronik.sql.postgres.cursor.max.idle.ms"),
                Runtime.getRuntime().maxMemory());
    }

    private static HostPort onLoopback(HostPort bind) {
        if (bind.host().isEmpty()) return new HostPort("127.0.0.1", bind.port());
        try {
            if (bind.isLoopback()) return bind;
        } catch (UnknownHostException e) {
            throw new ConfigProblem(
                    LISTENER + ": the host " + bind.host() + " does not resolve; use an address of this machine");
        }
        throw new ConfigProblem(
                LISTENER + " on " + bind + " could be used by other machines without TLS or authentication;"
                        + " use 127.0.0.1, add a SASL_SSL listener, or set " + ALLOW + "=true");
    }
}
