package io.chronik.cli.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.cli.Chronik;
import io.chronik.commands.client.ClientProperties;
import io.chronik.commands.client.TlsProbe;
import io.chronik.server.TestCluster;
import io.chronik.tls.Pem;
import io.chronik.tls.renewal.NodeIssuer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The procedures of `docs/security/certificates.md` on clusters that require TLS.
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class ExpiredClusterTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private SecurityDirectory files;
    private int size;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void threeExpiredNodesRecoverWhileTheyRunAndAfterARestart() throws Exception {
        // Given
        secure(3, "");
        // Nodes move their heartbeats to TLS some time after `finish`, which they could not with expired certificates.
        cluster.stop();
        cluster.start();
        expire(authority());
        assertThat(asAdministrator(1, "topic list")).contains("has expired", "run `chronik security renew`");
        assertThat(security(1, "admit 1 --data-dir " + dataDir(1))).contains("still runs; stop it first");

        // When
        security(0, "renew");

        // Then
        asAdministrator(0, "topic create first --replication-factor 3");

        // When they have expired again, and are stopped
        expire(authority());
        cluster.stop();
        assertThat(security(1, "renew")).contains("chronik security admit ID --data-dir DIR");
        assertThat(security(1, "admit 2 --data-dir " + dataDir(1))).contains("belongs to node 1");
        for (int id = 1; id <= size; id++) security(0, "admit " + id + " --data-dir " + dataDir(id));
        cluster.start();

        // Then none returns to the expired certificate in the cluster's settings
        asAdministrator(0, "topic create second --replication-factor 3");
        cluster.stop(3);
        cluster.start(3);
        for (int id = 1; id <= size; id++) shown(id).getFirst().checkValidity();
        assertThat(CertificateHosts.of(shown(3).getFirst())).contains("kafka.example");
        assertThat(security(0, "renew")).contains("node 3          new certificate");
    }

    @Test
    void theKeyOfAnExpiredCaIsEnough() throws Exception {
        // Given
        secure(1, "");
        CertificateAuthority old =
                CertificateAuthority.make(authority().clusterId(), Instant.now().minus(DAY.multipliedBy(3_651)));
        expire(old);
        files.save(old);
        try (Stream<Path> all = Files.list(directory.resolve("security"))) {
            for (Path file : all.toList()) if (!file.endsWith(SecurityDirectory.AUTHORITY)) Files.delete(file);
        }
        assertThat(security(1, "renew")).contains("has expired; replace it with `chronik security renew --ca`");

        // When
        security(0, "renew --ca");
        security(0, "renew --retire");

        // Then
        assertThat(asAdministrator(0, "health")).startsWith("healthy");
    }

    @Test
    void aNodeRenewsItsCertificateOnlyWhileThatIsAllowed() throws Exception {
        // Given
        secure(1, " --days 20");
        assertThat(asAdministrator(0, "health")).contains("The certificate of node 1 expires on");
        assertThat(asAdministrator(1, "security check")).contains("the client certificate of CN=admin");

        // When
        security(0, "renew --auto-renew --days 20");
        cluster.stop();
        cluster.start();

        // Then
        assertThat(NodeIssuer.hasIssued(shown(1).getFirst())).isTrue();
        assertThat(asAdministrator(0, "health")).startsWith("healthy");
        assertThat(security(0, "renew --ca")).contains("renews it by itself until");
        assertThat(security(0, "init")).contains("has a certificate", "renews it by itself until");

        // And its issuer makes no administrator
        String keys = Files.readString(dataDir(1).resolve("tls/node.key"));
        X509Certificate issuer = shown(1).get(1);
        var asNode = new CertificateAuthority(
                Pems.key(keys.substring(keys.indexOf('#')), "issuer"), issuer, List.of(issuer), List.of());
        String own = files.read(SecurityDirectory.ADMIN).orElseThrow();
        files.write(
                SecurityDirectory.ADMIN,
                asNode.client("localhost", Instant.now(), DAY).pem());
        asAdministrator(1, "topic list --timeout 1");
        files.write(SecurityDirectory.ADMIN, own);

        // When
        assertThat(security(0, "renew --no-auto-renew")).contains("no longer renews it by itself");

        // Then
        assertThat(NodeIssuer.hasIssued(shown(1).getFirst())).isFalse();
    }

    @Test
    void aRotationRevokesTheAdministratorsEarlierCertificateUnlessItIsToldNotTo() {
        // Given
        secure(1, "");
        String old = files.read(SecurityDirectory.ADMIN).orElseThrow();
        files.write("old.pem", old);
        String withOld = "topic list -X ssl.keystore.location=" + files.file("old.pem");
        String password = files.read(SecurityDirectory.PASSWORD).orElseThrow();
        assertThat(security(0, "rotate --no-revoke")).contains("stay valid", "keeps its password");
        asAdministrator(0, withOld);
        String listUsers = "security user list --command-config " + files.file("by-password");
        files.write(
                "by-password",
                ClientSettings.byPassword(
                                cluster.bootstrapServers(),
                                files.file(SecurityDirectory.TRUSTED),
                                "admin",
                                password.strip())
                        .java());
        chronik(0, listUsers);

        // When
        security(0, "rotate --new-password");

        // Then
        asAdministrator(0, "topic list");
        TestCluster.eventually(() -> asAdministrator(1, withOld + " --timeout 2"));
        chronik(1, listUsers);

        // And an old copy of the directory gets back in
        files.write(SecurityDirectory.ADMIN, old);
        TestCluster.eventually(() -> security(0, "rotate"));
    }

    private void secure(int nodes, String options) {
        size = nodes;
        // No stall of the host may cost a node its session, because it could not connect again.
        cluster = new TestCluster(directory, nodes, "broker.session.timeout.ms=30000");
        files = SecurityDirectory.in(directory.resolve("security"));
        security(0, "init --name kafka.example" + options);
        security(0, "finish");
    }

    /// Gives the nodes and the administrator certificates from `signer` that have expired. Open connections go on.
    private void expire(CertificateAuthority signer) {
        Instant before = Instant.now().minus(DAY.multipliedBy(3));
        var properties = new HashMap<String, Object>(ClientProperties.read(files.file("admin.properties"), _ -> false));
        Map<String, Object> client = ExpiredCertificates.acceptedBy(properties);
        try (Admin admin = Admin.create(client)) {
            var controller = new ControllerWrites(ClusterNodes.of(admin).preferredNode(), client);
            var trusted = Stream.of(authority().certificate(), signer.certificate())
                    .distinct()
                    .toList();
            BrokerSettings.setForAll(admin, "chronik.tls.authorities", Pem.text(trusted));
            for (int id = 1; id <= size; id++) {
                String text =
                        Objects.requireNonNull(BrokerSettings.of(admin, id).get("chronik.tls.request"));
                var request = SigningRequest.read(text, signer.clusterId(), id);
                var chain = signer.sign(request, id, CertificateHosts.all(List.of("kafka.example")), before, DAY);
                controller.set(String.valueOf(id), "chronik.tls.certificate", Pem.text(chain));
                int node = id;
                Awaitility.await().until(() -> shown(node).equals(chain));
            }
        }
        files.write(SecurityDirectory.ADMIN, signer.client("admin", before, DAY).pem());
    }

    private CertificateAuthority authority() {
        return files.authority().orElseThrow();
    }

    private Path dataDir(int id) {
        return directory.resolve("node-" + id);
    }

    private List<X509Certificate> shown(int id) throws IOException {
        return TlsProbe.certificates("127.0.0.1", cluster.port(id));
    }

    private String security(int exitCode, String line) {
        String address = line.startsWith("admit") ? "" : " -b " + cluster.bootstrapServers();
        return chronik(exitCode, "security " + line + " --directory " + files + address);
    }

    private String asAdministrator(int exitCode, String line) {
        return chronik(exitCode, line + " --command-config " + files.file("admin.properties"));
    }

    private static String chronik(int exitCode, String line) {
        String[] words = line.split(" ");
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int actual = Chronik.commandLine(words[0]).setOut(out).setErr(out).execute(words);
        assertThat(actual).as("%s: %s", line, text).isEqualTo(exitCode);
        return text.toString();
    }
}
