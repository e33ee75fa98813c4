package io.chronik.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Principals;
import io.chronik.commands.client.ClientProperties;
import io.chronik.commands.client.TlsProbe;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.SecretBytes;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.identity.IdentityRequest;
import io.chronik.protocol.identity.IdentityResponse;
import io.chronik.server.TestCluster;
import io.chronik.server.extension.ControllerDecision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// "Restore a secured cluster" of `docs/operations/restore.md`.
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class SecuredRestoreTest {
    private static final String AUTHORIZER =
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    @TempDir
    static Path shared;

    @TempDir
    Path directory;

    @BeforeAll
    static void backUp() throws IOException {
        Files.writeString(shared.resolve("key"), "an-example-key-for-the-tests-0123456789");
        Path ca = shared.resolve("ca");
        try (TestCluster old = new TestCluster(
                shared,
                1,
                "chronik.storage.url=file://" + shared.resolve("store"),
                "chronik.backup.enable=true",
                key())) {
            for (String step : List.of("init", "finish")) security(old, ca, step);
            asAdministrator(old, ca, "topic create payroll");
            send(old, ca, new IdentityRequest.AlterUserGroup("hr", List.of("ann"), List.of()));
            send(old, ca, new IdentityRequest.RevokeUser("eve", false));
            long nowMs = System.currentTimeMillis();
            Login login = new Login(
                    "id",
                    Principals.user("ann"),
                    Login.Method.SSO,
                    "127.0.0.1",
                    nowMs,
                    nowMs + 3_600_000,
                    SecretBytes.of(new byte[32]),
                    Map.of());
            AdminResults.await(ControllerDecision.here(
                    old.context(1).cluster().metadata(),
                    _ -> new Decision<>(List.of(new SecurityCommand.AddLogin(login)), true)));
            asAdministrator(old, ca, "backup now");
        }
    }

    @Test
    void admittedNodesRequireTlsAndTheOldCredentialsWork() throws Exception {
        Path ca = shared.resolve("ca");
        try (TestCluster cluster = restoring(3)) {
            // Given
            for (int id = 1; id <= 3; id++) admit(id, ca + " --name kafka.example");
            // When
            cluster.start();
            // Then
            assertRequiresTls(cluster);
            assertThat(asAdministrator(cluster, ca, "backup report"))
                    .contains("payroll", "revoked after the backup point are back")
                    .doesNotContain("was added");
            var users = (IdentityResponse.Directory) send(cluster, ca, new IdentityRequest.DescribeDirectory());
            assertThat(users.groups()).containsEntry("hr", List.of("ann"));
            assertThat(users.revokedUsers()).containsOnlyKeys("eve");
            assertThat(send(cluster, ca, new IdentityRequest.ListLogins()))
                    .isEqualTo(new IdentityResponse.LoginList(List.of()));

            // And the CA goes on managing it
            assertThat(security(cluster, ca, "rotate --auto-renew")).contains("kafka.example");
            cluster.stop(3);
            admit(3, ca.toString());
            cluster.start(3);
            assertRequiresTls(cluster);
        }
    }

    @Test
    void aNewCaGivesANewAdministrator() {
        Path ca = directory.resolve("ca");
        try (TestCluster cluster = restoring(1)) {
            admit(1, ca + " --new-ca");
            cluster.start().stop();
            cluster.start();

            assertRequiresTls(cluster);
            security(cluster, ca, "rotate");
            assertThat(asAdministrator(cluster, ca, "backup report")).contains("payroll", "was added to super.users");
        }
    }

    @Test
    void anAuthorizerDoesNotReplaceTls() {
        try (TestCluster cluster = restoring(1).set(AUTHORIZER)) {
            assertThatThrownBy(cluster::start)
                    .hasMessageContainingAll(
                            "TLS on all client listeners", "TLS on the internal listener", "security admit");
        }
    }

    @Test
    void staticSettingsAreNeededAgainEvenWithoutUsersOrAcls() {
        // Given
        String url = "file://" + directory.resolve("store");
        String[] secured = {
            AUTHORIZER, "listeners=SASL_PLAINTEXT://127.0.0.1:{port}", "sasl.enabled.mechanisms=SCRAM-SHA-256"
        };
        try (TestCluster old = TestCluster.unstarted(directory.resolve("old"), 1, secured)) {
            old.set("chronik.storage.url=" + url, "chronik.backup.enable=true", "chronik.backup.interval.ms=1000")
                    .start();
            TestCluster.eventually(() -> chronik("backup verify --url " + url));
        }
        try (TestCluster cluster = TestCluster.unstarted(directory, 1, "chronik.restore.url=" + url)) {
            // When, Then
            assertThatThrownBy(cluster::start).hasMessageContainingAll("an authorizer", "authentication on all");
            cluster.set(secured).set("allow.everyone.if.no.acl.found=true");
            assertThatThrownBy(cluster::start).hasMessageContaining("lacks denial by default");
            cluster.set("allow.everyone.if.no.acl.found=false").start();
        }
    }

    private static void assertRequiresTls(TestCluster cluster) {
        for (int id = 1; id <= cluster.nodes().size(); id++) {
            assertThat(cluster.context(id).cluster().security().isAuthorizationEnabled())
                    .isTrue();
            assertThat(List.of(cluster.port(id), cluster.internalPort(id)))
                    .noneMatch(port -> TlsProbe.acceptsPlaintext("127.0.0.1", port));
        }
    }

    private TestCluster restoring(int size) {
        return TestCluster.unstarted(directory, size, "chronik.restore.url=file://" + shared.resolve("store"), key());
    }

    private static String key() {
        return "chronik.backup.key.file=" + shared.resolve("key");
    }

    private void admit(int id, String ca) {
        chronik("security admit " + id + " --data-dir " + directory.resolve("node-" + id) + " --directory " + ca);
    }

    private static IdentityResponse send(TestCluster cluster, Path ca, IdentityRequest request) {
        var properties = new HashMap<String, Object>(ClientProperties.read(ca.resolve("admin.properties"), _ -> false));
        properties.putAll(cluster.properties());
        try (ExtensionClient client = new ExtensionClient(properties)) {
            return client.send(IdentityRequest.extension(), request);
        }
    }

    private static String security(TestCluster cluster, Path ca, String line) {
        return chronik("security " + line + " --directory " + ca + " -b " + cluster.address(1));
    }

    private static String asAdministrator(TestCluster cluster, Path ca, String line) {
        return chronik(line + " --command-config " + ca.resolve("admin.properties") + " -b " + cluster.address(1));
    }

    private static String chronik(String line) {
        LocalNode.Result result = LocalNode.runAlone(line.split(" "));
        assertThat(result.exitCode()).as("%s: %s", line, result).isZero();
        return result.out();
    }
}
