package io.chronik.security.session;

import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.Listeners;
import io.chronik.http.protocol.Request.Client;
import io.chronik.metadata.NodeImage.Endpoint;
import io.chronik.metadata.security.SecurityMode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a command that is copied from the console needs to reach this cluster. Pure.
///
/// @param bootstrap the address of the client listener that the user most likely reaches
/// @param commandConfig the usual name of a file with the client's TLS and SASL properties, where one is needed
/// @param caFile the usual name of the cluster's own CA certificate, where curl needs it
record CommandTarget(String bootstrap, Optional<String> commandConfig, Optional<String> caFile) {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");
    private static final String ADMINISTRATOR_FILES = "chronik-security/";

    /// `registered` are this node's endpoints; `mode` is the value of `chronik.security`. Empty without a client
    /// listener.
    static Optional<CommandTarget> of(
            Listeners listeners, List<Endpoint> registered, String mode, Client client, @Nullable String user) {
        String visited = hostName(client);
        return listeners.clients().stream()
                .flatMap(listener -> registered.stream()
                        .filter(endpoint -> endpoint.listener().equals(listener.name()))
                        .map(endpoint -> new Candidate(listener, address(listener, endpoint, client))))
                .min(Comparator.comparingInt(candidate -> distance(candidate.address.host(), visited)))
                .map(best -> new CommandTarget(
                        best.address.toString(), commandConfig(best.listener, mode, user), caFile(mode, client, user)));
    }

    private record Candidate(Listener listener, HostPort address) {}

    /// A listener on all interfaces that advertises nothing is reachable under the name by which the console was
    /// reached.
    static HostPort address(Listener listener, Endpoint endpoint, Client client) {
        String visited = hostName(client);
        boolean usesVisited = listener.advertised() == null
                && listener.bind().isWildcard()
                && !client.isForwarded()
                && !visited.isEmpty();
        return new HostPort(usesVisited ? visited : endpoint.host(), endpoint.port());
    }

    static String hostName(Client client) {
        String host = client.host() == null ? "" : client.host().toLowerCase(Locale.ROOT);
        return host.replaceFirst("^(?:\\[(.*)]|([^:]*))(?::[0-9]*)?$", "$1$2");
    }

    /// Compose files advertise one listener to other containers and one to `localhost`.
    static int distance(String advertised, String visited) {
        if (advertised.equalsIgnoreCase(visited)) return 0;
        return LOOPBACK.contains(advertised) == LOOPBACK.contains(visited) ? 1 : 2;
    }

    private static Optional<String> commandConfig(Listener listener, String mode, @Nullable String user) {
        if (!listener.securityProtocol().equals("PLAINTEXT")) return Optional.of("client.properties");
        if (mode.equals(SecurityMode.OFF) || (mode.equals(SecurityMode.OPTIONAL) && user == null))
            return Optional.empty();
        return Optional.of(isAdministrator(user) ? ADMINISTRATOR_FILES + "admin.properties" : "user.properties");
    }

    private static Optional<String> caFile(String mode, Client client, @Nullable String user) {
        if (mode.equals(SecurityMode.OFF) || !client.isEncrypted() || client.isForwarded()) return Optional.empty();
        return Optional.of((isAdministrator(user) ? ADMINISTRATOR_FILES : "") + "authority.pem");
    }

    /// The command on the login page is for the administrator, too.
    private static boolean isAdministrator(@Nullable String user) {
        return user == null || user.equals("admin");
    }
}
