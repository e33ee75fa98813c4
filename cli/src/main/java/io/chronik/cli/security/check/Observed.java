package io.chronik.cli.security.check;

import io.chronik.admin.Answers;
import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.Members;
import io.chronik.admin.security.Users;
import io.chronik.cli.client.Connection;
import io.chronik.cli.client.Handshake;
import io.chronik.cli.cluster.NodeAdmins;
import io.chronik.cli.security.acl.ClusterRules;
import io.chronik.server.security.rights.SecurityState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;

/// What a cluster says of itself, and shows to whoever connects.
///
/// @param groups empty while a node is not reached, as each knows only its own
/// @param users who can log in with a password
/// @param authorities whom all nodes trust
record Observed(
        SecurityState rules,
        List<NodeView> nodes,
        Set<String> topics,
        Optional<Set<String>> groups,
        Set<String> users,
        List<X509Certificate> authorities) {
    /// @param shown the certificate that clients see at the node's address; empty without TLS
    record NodeView(int id, Map<String, String> settings, Optional<X509Certificate> shown) {}

    static Observed of(Admin admin, Connection connection) {
        SecurityState rules = ClusterRules.of(admin);
        List<NodeView> nodes;
        try (NodeAdmins admins = new NodeAdmins(admin, connection)) {
            nodes = Members.of(admin).active().stream()
                    .map(node -> new NodeView(
                            node.id(),
                            BrokerSettings.of(admins.to(node, rules.mode()), node.id()),
                            shown(node.host(), node.port())))
                    .toList();
        }
        return new Observed(
                rules,
                nodes,
                Set.copyOf(Answers.await(admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names())),
                nodes.stream().allMatch(node -> node.shown.isPresent()) || !connection.isEncrypted()
                        ? Optional.of(groups(admin))
                        : Optional.empty(),
                Users.all(admin).stream()
                        .map(UserScramCredentialsDescription::name)
                        .collect(Collectors.toSet()),
                authorities(nodes));
    }

    private static Set<String> groups(Admin admin) {
        return Answers.await(admin.listGroups().all()).stream()
                .map(GroupListing::groupId)
                .collect(Collectors.toSet());
    }

    private static Optional<X509Certificate> shown(String host, int port) {
        try {
            return Handshake.certificates(host, port).stream().findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static List<X509Certificate> authorities(List<NodeView> nodes) {
        String text = nodes.isEmpty() ? "" : nodes.getFirst().settings.getOrDefault("chronik.tls.authorities", "");
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException e) {
            return List.of();
        }
    }
}
