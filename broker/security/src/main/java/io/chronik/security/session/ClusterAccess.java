package io.chronik.security.session;

import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.sasl.SaslConfigParser;
import io.chronik.http.protocol.Request.Client;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.server.feature.ServingContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;

/// Where the clients of a user who has logged in can use that login.
///
/// @param endpoints those of the listener that the user most likely reaches come first
/// @param authorities the cluster's own CA certificates in PEM format, or empty
/// @param postgresPort this node's, if it has one
record ClusterAccess(String id, List<SaslEndpoint> endpoints, String authorities, Optional<Integer> postgresPort) {
    /// SCRAM comes first, because it never reveals the secret.
    private static final List<String> PREFERRED = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", "OAUTHBEARER");

    /// @param clusterCa whether the certificate is signed by the cluster's own CA
    record SaslEndpoint(
            int node, String listener, String address, String protocol, String mechanism, boolean clusterCa) {}

    static ClusterAccess of(ServingContext node, Client client) {
        Map<String, String> shared = node.image().configOf(ClusterImage.ALL_NODES);
        boolean isSecured = !SecurityMode.of(shared).equals(SecurityMode.OFF);
        List<SaslEndpoint> endpoints = node.config().listeners().clients().stream()
                .filter(each -> each.securityProtocol().startsWith("SASL_")
                        || (isSecured && each.securityProtocol().equals("PLAINTEXT")))
                .flatMap(each -> endpoints(node, each, client).stream())
                .sorted(Comparator.comparingInt((SaslEndpoint each) ->
                                CommandTarget.distance(Utils.getHost(each.address), CommandTarget.hostName(client)))
                        .thenComparing(each -> !each.protocol.equals("SASL_SSL")))
                .toList();
        return new ClusterAccess(
                node.cluster().metadata().clusterId(),
                endpoints,
                shared.getOrDefault("chronik.tls.authorities", ""),
                postgresPort(node.config().settings()));
    }

    private static List<SaslEndpoint> endpoints(ServingContext node, Listener listener, Client client) {
        boolean clusterCa = listener.securityProtocol().equals("PLAINTEXT");
        String protocol = clusterCa ? "SASL_SSL" : listener.securityProtocol();
        List<String> offered = SaslConfigParser.mechanisms(
                node.config().settings().ofListener(listener.name()), protocol.equals("SASL_SSL"));
        Optional<String> mechanism =
                PREFERRED.stream().filter(offered::contains).findFirst();
        if (mechanism.isEmpty()) return new ArrayList<>();
        List<SaslEndpoint> endpoints = new ArrayList<>();
        node.image().nodes().forEach((id, member) -> {
            for (NodeImage.Endpoint each : member.endpoints()) {
                if (!each.listener().equals(listener.name())) continue;
                HostPort address = id == node.config().nodeId()
                        ? CommandTarget.address(listener, each, client)
                        : new HostPort(each.host(), each.port());
                endpoints.add(new SaslEndpoint(
                        id, listener.name(), address.toString(), protocol, mechanism.get(), clusterCa));
            }
        });
        return endpoints;
    }

    /// The setting belongs to a service that a node may lack.
    private static Optional<Integer> postgresPort(NodeSettings settings) {
        return Optional.ofNullable(Utils.getPort(settings.set()
                        .getOrDefault("chronik.sql.postgres.listener", "")
                        .strip()))
                .filter(port -> port > 0)
                .map(port -> port + settings.number("chronik.port.offset"));
    }
}
