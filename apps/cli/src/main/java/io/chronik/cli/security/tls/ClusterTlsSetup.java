package io.chronik.cli.security.tls;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.cli.cluster.NodeAdminClients;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.client.TlsProbe;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.protocol.Failure;
import io.chronik.tls.Pem;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/// Distributes the CA and certificates to a cluster's nodes, and switches TLS on. Each step first checks the
/// current state, so all steps are idempotent.
final class ClusterTlsSetup implements AutoCloseable {
    private static final String AUTHORITIES = "chronik.tls.authorities";
    private static final String CERTIFICATE = "chronik.tls.certificate";
    private static final String REQUEST = "chronik.tls.request";
    private static final int FINGERPRINT_SHOWN = 16;

    /// A certificate that expires within this period is replaced.
    static final Duration SOON = Duration.ofDays(30);

    private final Admin admin;
    private final NodeAdminClients nodes;
    private final ClusterNodes members;
    private final SecurityDirectory files;
    private final StepLog steps;
    private final Instant now;
    /// The certificate that each node is expected to present.
    private final Map<Integer, X509Certificate> expected = new HashMap<>();

    ClusterTlsSetup(Admin admin, ConnectionOptions connection, SecurityDirectory files, StepLog steps, Instant now) {
        this.admin = admin;
        this.nodes = new NodeAdminClients(admin, connection);
        this.members = ClusterNodes.of(admin);
        this.files = files;
        this.steps = steps;
        this.now = now;
        if (!members.clusterId().matches("[\\w.~-]{1,64}"))
            throw new Failure("the cluster ID " + members.clusterId()
                    + " cannot be used in a certificate; it must have 1 to 64 letters, digits and . _ ~ -");
    }

    /// The advertised addresses of the active nodes, as a value for `bootstrap.servers`.
    String bootstrap() {
        return members.active().stream().map(ConnectionOptions::address).collect(Collectors.joining(","));
    }

    String mode() {
        return SecurityMode.of(BrokerSettings.of(admin, members.preferredNode().id()));
    }

    /// The settings of each active node.
    List<Map<String, String>> settings() {
        String mode = mode();
        return members.active().stream()
                .map(node -> BrokerSettings.of(nodes.to(node, mode), node.id()))
                .toList();
    }

    /// The CA in the directory, if any. Fails if it belongs to another cluster or has expired.
    Optional<CertificateAuthority> authority() {
        Optional<CertificateAuthority> known = files.authority();
        known.ifPresent(authority -> {
            if (!authority.clusterId().equals(members.clusterId()))
                throw new Failure(files + " belongs to cluster " + authority.clusterId() + ", but this is cluster "
                        + members.clusterId() + "; pass another directory with --directory");
            if (authority.certificate().getNotAfter().toInstant().isBefore(now))
                throw new Failure(
                        "the CA in " + files + " has expired; delete " + files.file(SecurityDirectory.AUTHORITY)
                                + " and run `chronik security init` to create a new one");
        });
        return known;
    }

    CertificateAuthority authorityOrNew() {
        Optional<CertificateAuthority> known = authority();
        if (known.isPresent()) {
            steps.report("authority", "using the existing CA: " + files.file(SecurityDirectory.AUTHORITY));
            return known.get();
        }
        CertificateAuthority made = CertificateAuthority.make(members.clusterId(), now);
        files.save(made);
        steps.report(
                "authority",
                "CA created: " + files.file(SecurityDirectory.AUTHORITY)
                        + "; keep this file secret, because it can issue certificates for any user");
        return made;
    }

    /// Adds this CA and its predecessors to the CAs that the nodes trust.
    void trust(CertificateAuthority authority) {
        List<X509Certificate> before = trusted();
        if (before.containsAll(authority.trusted())) {
            steps.report("nodes", "already trust the CA");
            return;
        }
        List<X509Certificate> all = new ArrayList<>(authority.trusted());
        before.stream().filter(one -> !all.contains(one)).forEach(all::add);
        BrokerSettings.setForAll(admin, AUTHORITIES, Pem.text(all));
        steps.report("nodes", "now trust the CA");
    }

    /// Makes the nodes trust only this CA.
    void trustOnly(CertificateAuthority authority) {
        List<X509Certificate> others = new ArrayList<>(trusted());
        others.removeAll(authority.trusted());
        BrokerSettings.setForAll(admin, AUTHORITIES, Pem.text(authority.trusted()));
        steps.report("nodes", "trust only the current CA");
        others.forEach(other -> steps.report(
                "", "no longer trusted: " + other.getSubjectX500Principal().getName()));
    }

    private List<X509Certificate> trusted() {
        return certificates(BrokerSettings.of(admin, members.preferredNode().id()), AUTHORITIES);
    }

    private static List<X509Certificate> certificates(Map<String, String> settings, String name) {
        String text = settings.getOrDefault(name, "");
        return text.isBlank() ? List.of() : Pems.certificates(text, name);
    }

    /// Signs each active node's certificate request. Valid certificates are kept unless `renewed` is set.
    void certify(CertificateAuthority authority, Collection<String> moreHosts, Duration life, boolean renewed) {
        String mode = mode();
        for (Node node : members.active()) {
            Admin own = nodes.to(node, mode);
            NodeCertificateRequest request =
                    NodeCertificateRequest.read(request(own, node.id()), members.clusterId(), node.id());
            List<X509Certificate> before = certificates(BrokerSettings.of(own, node.id()), CERTIFICATE);
            Set<String> hosts = CertificateHosts.all(
                    request.hosts(),
                    List.of(node.host()),
                    moreHosts,
                    before.isEmpty() ? List.of() : CertificateHosts.of(before.getFirst()));
            boolean isValid = !renewed && !before.isEmpty() && isValid(before.getFirst(), authority, request, hosts);
            List<X509Certificate> chain = isValid ? before : authority.sign(request, node.id(), hosts, now, life);
            if (!isValid) BrokerSettings.set(own, node.id(), CERTIFICATE, Pem.text(chain));
            expected.put(node.id(), chain.getFirst());
            steps.report(
                    "node " + node.id(),
                    (isValid ? "has a certificate, valid until " : "new certificate, valid until ")
                            + day(chain.getFirst()) + " for " + String.join(", ", hosts) + "; key fingerprint: "
                            + CertificateAuthority.fingerprint(request.key()).substring(0, FINGERPRINT_SHOWN));
        }
        absent().forEach(node -> steps.report(
                "node " + node.id(), "is offline and got no certificate; run this command again when it is back"));
    }

    List<Node> absent() {
        return members.nodes().stream().filter(Node::isFenced).toList();
    }

    /// A node publishes its request once it sees a trusted CA.
    private static String request(Admin admin, int node) {
        return Await.soon(
                "node " + node + " did not publish a certificate signing request (" + REQUEST
                        + "); check that it runs this version of Chronik",
                () -> BrokerSettings.of(admin, node).get(REQUEST));
    }

    private boolean isValid(
            X509Certificate certificate,
            CertificateAuthority authority,
            NodeCertificateRequest request,
            Collection<String> hosts) {
        return certificate.getPublicKey().equals(request.key())
                && authority.hasSigned(certificate)
                && CertificateHosts.of(certificate).containsAll(hosts)
                && certificate.getNotAfter().toInstant().isAfter(now.plus(SOON));
    }

    static LocalDate day(X509Certificate certificate) {
        return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC);
    }

    void turnOn(String mode) {
        BrokerSettings.setForAll(admin, SecurityMode.NAME, mode);
    }

    /// Waits until every node presents its certificate. A listener with its own keystore presents that one instead.
    void awaitServed(CertificateAuthority authority) {
        String mode = mode();
        for (Node node : members.active()) {
            String address = node.host() + ":" + node.port();
            expected.computeIfAbsent(
                    node.id(),
                    id -> certificates(BrokerSettings.of(nodes.to(node, mode), id), CERTIFICATE).stream()
                            .findFirst()
                            .orElseThrow(() -> new Failure(
                                    "node " + id + " has no certificate; run `chronik security init` again")));
            X509Certificate shown = Await.soon(
                    "node " + node.id() + " does not serve its certificate at " + address + "; see the node's log",
                    () -> shown(node, authority));
            boolean isOwn = shown.equals(expected.get(node.id()));
            steps.report(
                    "node " + node.id(),
                    "serves TLS at " + address + (isOwn ? "" : " with the certificate from its own keystore"));
        }
    }

    /// Waits until every node rejects plaintext. Each node applies the change on its own.
    void awaitClosed() {
        for (Node node : members.active()) {
            String address = node.host() + ":" + node.port();
            var _ = Await.soon(
                    "node " + node.id() + " still accepts plaintext connections at " + address + "; see the node's log",
                    () -> TlsProbe.acceptsPlaintext(node.host(), node.port()) ? null : node);
        }
    }

    private @Nullable X509Certificate shown(Node node, CertificateAuthority authority) {
        try {
            List<X509Certificate> shown = TlsProbe.certificates(node.host(), node.port());
            if (shown.isEmpty()) return null;
            X509Certificate own = shown.getFirst();
            boolean isFromBefore = !own.equals(expected.get(node.id()))
                    && CertificateSigner.clusterId(own).equals(authority.clusterId());
            return isFromBefore ? null : own;
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    public void close() {
        nodes.close();
    }
}
