package io.chronik.cli.security.check;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.security.IdentityAdmin;
import io.chronik.admin.security.UserAdmin;
import io.chronik.cli.cluster.NodeAdminClients;
import io.chronik.cli.security.acl.ClusterAuthorization;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.client.TlsProbe;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.identity.IdentityResponse;
import io.chronik.security.acl.AuthorizationState;
import io.chronik.tls.InvalidKeysException;
import io.chronik.tls.Pem;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;

/// A cluster's security configuration, and the certificates that its listeners present.
///
/// @param groups empty while any node is unreachable, because each node lists only the groups that it coordinates
/// @param users the SCRAM users
/// @param authorities the CAs that all nodes trust
/// @param claimedGroups the groups that the identity provider has claimed for current logins
record ObservedSecurity(
        AuthorizationState rules,
        List<NodeView> nodes,
        Set<String> topics,
        Optional<Set<String>> groups,
        Set<String> users,
        List<X509Certificate> authorities,
        IdentityResponse.Directory directory,
        Set<String> claimedGroups) {
    /// @param shown the certificate that the node presents to clients; empty without TLS
    record NodeView(int id, Map<String, String> settings, Optional<X509Certificate> shown) {}

    static ObservedSecurity of(Admin admin, ConnectionOptions connection) {
        AuthorizationState rules = ClusterAuthorization.of(admin);
        List<NodeView> nodes;
        try (NodeAdminClients admins = new NodeAdminClients(admin, connection)) {
            nodes = ClusterNodes.of(admin).active().stream()
                    .map(node -> new NodeView(
                            node.id(),
                            BrokerSettings.of(admins.to(node, rules.mode()), node.id()),
                            shown(node.host(), node.port())))
                    .toList();
        }
        IdentityResponse.Directory directory;
        Set<String> claimed = new HashSet<>();
        try (IdentityAdmin identities = new IdentityAdmin(connection.clientProperties())) {
            directory = identities.directory();
            if (directory.providerPrefix().isPresent())
                identities.logins().forEach(login -> claimed.addAll(login.groups()));
        }
        return new ObservedSecurity(
                rules,
                nodes,
                Set.copyOf(AdminResults.await(admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names())),
                nodes.stream().allMatch(node -> node.shown.isPresent()) || !connection.isEncrypted()
                        ? Optional.of(groups(admin))
                        : Optional.empty(),
                UserAdmin.all(admin).stream()
                        .map(UserScramCredentialsDescription::name)
                        .collect(Collectors.toSet()),
                authorities(nodes),
                directory,
                claimed);
    }

    private static Set<String> groups(Admin admin) {
        return AdminResults.await(admin.listGroups().all()).stream()
                .map(GroupListing::groupId)
                .collect(Collectors.toSet());
    }

    private static Optional<X509Certificate> shown(String host, int port) {
        try {
            return TlsProbe.certificates(host, port).stream().findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static List<X509Certificate> authorities(List<NodeView> nodes) {
        String text = nodes.isEmpty() ? "" : nodes.getFirst().settings.getOrDefault("chronik.tls.authorities", "");
        try {
            return Pem.certificatesIfAny(text, "chronik.tls.authorities");
        } catch (InvalidKeysException e) {
            return List.of();
        }
    }
}
