package io.chronik.cli.security.tls;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.UpgradeProgress;
import io.chronik.cli.cluster.NodeAdminClients;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.client.TlsProbe;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.protocol.Failure;
import io.chronik.tls.Pem;
import java.io.IOException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
    private final Map<Integer, NodeCertificates> expected = new HashMap<>();

    /// Null unless a certificate has expired.
    private @Nullable ControllerWrites controller;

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

    /// Prepares for nodes whose certificates have expired. `client` has properties that accept those.
    void expectExpired(Map<String, Object> client) {
        boolean hasExpired = members.active().stream()
                .flatMap(node -> shown(node).stream().limit(1))
                .anyMatch(own -> own.getNotAfter().toInstant().isBefore(now));
        if (!hasExpired) return;
        controller = new ControllerWrites(members.preferredNode(), client);
        steps.report("nodes", "have expired certificates, which only this command accepts");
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

    /// The CA in the directory, if any. Fails if it belongs to another cluster or has expired. A restored cluster
    /// has a CA that was made for another cluster id.
    Optional<CertificateAuthority> authority() {
        Optional<CertificateAuthority> known = files.authority();
        known.ifPresent(authority -> {
            if (!authority.clusterId().equals(members.clusterId())
                    && Collections.disjoint(trusted(), authority.trusted()))
                throw new Failure(files + " belongs to cluster " + authority.clusterId() + ", but this is cluster "
                        + members.clusterId() + "; pass another directory with --directory");
            files.checkNotExpired(authority, now);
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
        if (controller == null) BrokerSettings.setForAll(admin, AUTHORITIES, Pem.text(all));
        else controller.set("", AUTHORITIES, Pem.text(all));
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

    int metadataVersion() {
        return UpgradeProgress.of(admin, members).finalized();
    }

    /// Fails unless the cluster can no longer roll back. An earlier release would present the certificate that the
    /// node was first given, which may have expired by then.
    void checkCanRenewItself() {
        int version = metadataVersion();
        if (version < MetadataVersions.CERTIFICATE_RENEWAL)
            throw new Failure("--auto-renew needs metadata version " + MetadataVersions.CERTIFICATE_RENEWAL
                    + ", but the cluster is at " + version + "; run `chronik cluster upgrade finalize` first");
    }

    /// @param autoRenew whether the nodes may renew their certificates; empty to leave that as it is
    /// @param renewed whether valid certificates are replaced too
    record Terms(Collection<String> moreHosts, Duration life, Optional<Boolean> autoRenew, boolean renewed) {
        private Terms with(boolean renewsItself) {
            return new Terms(moreHosts, life, Optional.of(renewsItself), renewed);
        }
    }

    /// Signs each active node's certificate request.
    void certify(CertificateAuthority authority, Terms terms) {
        String mode = mode();
        Map<Node, NodeCertificates> before = new LinkedHashMap<>();
        for (Node node : members.active()) before.put(node, certificatesOf(node, mode));
        before.forEach((node, its) -> {
            boolean renewsItself = terms.autoRenew.orElseGet(() -> its.keepsRenewing(before.values()));
            certify(node, nodes.to(node, mode), its, authority, terms.with(renewsItself));
        });
        absent().forEach(node -> steps.report(
                "node " + node.id(),
                "is offline and got no certificate; run this command again when it is back. If its certificate has"
                        + " expired, it first needs `chronik security admit " + node.id() + " --data-dir DIR`"));
    }

    private void certify(Node node, Admin own, NodeCertificates before, CertificateAuthority authority, Terms terms) {
        SigningRequest request = SigningRequest.read(request(own, node.id()), members.clusterId(), node.id());
        Set<String> hosts = CertificateHosts.all(
                request.hosts(),
                List.of(node.host()),
                terms.moreHosts,
                before.isEmpty() ? admittedHosts(node, authority) : CertificateHosts.of(before.own()));
        boolean renewsItself = terms.autoRenew.orElseThrow();
        boolean isValid = !terms.renewed
                && before.fit(authority, request, hosts, now, SOON)
                && before.issuer().isPresent() == renewsItself
                && !showsOther(node, before);
        NodeCertificates given = before;
        if (!isValid) {
            given = new NodeCertificates(authority.sign(request, node.id(), hosts, now, terms.life));
            if (renewsItself)
                given = given.withIssuer(authority.nodeIssuer(issuerKey(node, request), node.id(), hosts, now));
            if (controller == null) BrokerSettings.set(own, node.id(), CERTIFICATE, Pem.text(given.all()));
            else controller.set(node.idString(), CERTIFICATE, Pem.text(given.all()));
        }
        expected.put(node.id(), given);
        steps.report(
                "node " + node.id(),
                (isValid ? "has a certificate, valid until " : "new certificate, valid until ")
                        + day(given.own()) + " for " + String.join(", ", hosts) + "; key fingerprint: "
                        + CertificateAuthority.fingerprint(request.key()).substring(0, FINGERPRINT_SHOWN));
        if (renewsItself)
            steps.report("", "renews it by itself until " + day(given.issuer().orElseThrow()));
        else if (before.issuer().isPresent()) steps.report("", "no longer renews it by itself");
    }

    /// The hosts of a certificate from `chronik security admit`, which the cluster's settings lack.
    private Set<String> admittedHosts(Node node, CertificateAuthority authority) {
        if (!mode().equals(SecurityMode.REQUIRED)) return Set.of();
        return shown(node).stream()
                .findFirst()
                .filter(authority::hasSigned)
                .map(CertificateHosts::of)
                .orElse(Set.of());
    }

    private static PublicKey issuerKey(Node node, SigningRequest request) {
        PublicKey key = request.issuerKey();
        if (key == null) throw new Failure("node " + node.id() + " cannot renew its certificate; upgrade it first");
        return key;
    }

    private NodeCertificates certificatesOf(Node node, String mode) {
        return new NodeCertificates(certificates(BrokerSettings.of(nodes.to(node, mode), node.id()), CERTIFICATE));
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

    static LocalDate day(X509Certificate certificate) {
        return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC);
    }

    void turnOn(String mode) {
        BrokerSettings.setForAll(admin, SecurityMode.NAME, mode);
    }

    /// Waits until every node presents its certificate. A listener with its own keystore presents that one instead.
    void awaitServed() {
        String mode = mode();
        for (Node node : members.active()) {
            String address = node.host() + ":" + node.port();
            NodeCertificates given = expected.computeIfAbsent(node.id(), _ -> certificatesOf(node, mode));
            if (given.isEmpty())
                throw new Failure("node " + node.id() + " has no certificate; run `chronik security init` again");
            List<X509Certificate> shown = Await.soon(
                    "node " + node.id() + " does not serve its certificate at " + address
                            + "; run `chronik security renew`, and see the node's log",
                    () -> {
                        List<X509Certificate> chain = shown(node);
                        return chain.isEmpty() || isOther(chain, given) ? null : chain;
                    });
            steps.report(
                    "node " + node.id(),
                    "serves TLS at " + address
                            + (given.areBehind(shown) ? "" : " with the certificate from its own keystore"));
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

    private static boolean showsOther(Node node, NodeCertificates given) {
        List<X509Certificate> chain = shown(node);
        return !chain.isEmpty() && isOther(chain, given);
    }

    /// Whether `chain` is from this cluster's CA, but from before `given` or from `chronik security admit`.
    private static boolean isOther(List<X509Certificate> chain, NodeCertificates given) {
        return !given.areBehind(chain)
                && CertificateSigner.clusterId(chain.getFirst()).equals(CertificateSigner.clusterId(given.own()));
    }

    private static List<X509Certificate> shown(Node node) {
        try {
            return TlsProbe.certificates(node.host(), node.port());
        } catch (IOException e) {
            return List.of();
        }
    }

    @Override
    public void close() {
        nodes.close();
    }
}
