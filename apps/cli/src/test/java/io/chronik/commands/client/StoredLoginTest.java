package io.chronik.commands.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.harness.Deadline;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import io.chronik.server.StubProvider;
import io.chronik.server.TestCluster;
import io.chronik.tls.https.HttpCall;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Where a stored login is sent.
class StoredLoginTest {
    @Command
    private static final class Program {
        @Mixin
        private final ConnectionOptions connection = new ConnectionOptions();
    }

    @TempDir
    private Path directory;

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"SCRAM-SHA-256", "PLAIN", "OAUTHBEARER"})
    void itGoesOnlyToItsOwnClusterWithTheListenersMechanism(String mechanism) throws Exception {
        try (StubProvider stub = new StubProvider();
                TestCluster cluster = new TestCluster(
                        directory,
                        1,
                        "chronik.oidc.issuer=" + stub.url(),
                        "chronik.oidc.client.id=chronik",
                        "chronik.http.listener=127.0.0.1:0",
                        "chronik.console=read-only",
                        "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                        "sasl.enabled.mechanisms=" + mechanism)) {
            // Given
            JsonObject response = post(cluster, "device/poll", post(cluster, "device", JsonObject.EMPTY))
                    .object("login");
            String clusterId = response.object("cluster").text("id");
            LoginEndpoint endpoint =
                    LoginEndpoint.parse(response.object("cluster").object("endpoints"));
            LoginFiles files = new LoginFiles(directory);

            // When a load balancer hides which listener it leads to
            var other = new LoginEndpoint(1, "OTHER", "127.0.0.1:1", endpoint.protocol(), "SCRAM-SHA-512", false);
            assertThat(ClusterProbe.behind(endpoint.address(), clusterId, List.of(other, endpoint.at("127.0.0.1:2"))))
                    .containsExactly(endpoint);

            // When another cluster had this address
            files.save(login("other", "id", "secret", Long.MAX_VALUE / 10, endpoint));
            assertThat(find("-b", cluster.address(1))).isEmpty();
            assertThatThrownBy(this::find).hasMessageContaining("is not at " + cluster.address(1));

            // Then
            files.save(login(clusterId, response.text("id"), response.text("token"), Long.MAX_VALUE / 10, endpoint));
            assertThat(find("-b", cluster.address(1), "-X", "security.protocol=PLAINTEXT"))
                    .isEmpty();
            try (Admin admin = Admin.create(Map.<String, Object>copyOf(
                    find("-b", "localhost:" + cluster.port(1)).orElseThrow().properties()))) {
                assertThat(admin.describeCluster().clusterId().get()).isEqualTo(clusterId);
            }
        }
    }

    @Test
    void itIsNotSentInClearTextOrToAnUnknownHostOrAfterItsEnd() {
        LoginEndpoint remote = new LoginEndpoint(1, "A", "a.example:9092", "SASL_PLAINTEXT", "PLAIN", false);
        LoginEndpoint local = remote.at("127.0.0.1:9092");

        assertThatThrownBy(() -> login("c", "i", "s", 1, local, remote).javaProperties(local))
                .hasMessageContaining("would reveal it");
        assertThat(remote.mayBeAt("b.example:9092")).isFalse();
        assertThatThrownBy(new LoginConnection(login("c", "i", "s", 1, local), local)::properties)
                .hasMessageContainingAll("expired", "chronik login");
    }

    @Test
    void aNodeThatHangsUpOnceIsStillRecognized() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                ServerSocket node = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            var _ = threads.submit(() -> {
                node.accept().close();
                try (Socket client = node.accept()) {
                    // Size, correlation id, and an ApiVersions response without an error or an API.
                    client.getOutputStream().write(new byte[] {0, 0, 0, 12, 0, 0, 0, 1, 0, 0, 1, 0, 0, 0, 0, 0});
                    return client.getInputStream().readAllBytes();
                }
            });
            var endpoint =
                    new LoginEndpoint(1, "A", "127.0.0.1:" + node.getLocalPort(), "SASL_PLAINTEXT", "PLAIN", false);

            assertThat(ClusterProbe.identify(endpoint.address(), "c", List.of(endpoint)))
                    .contains(endpoint);
        }
    }

    @Test
    void aDamagedFileIsNamed() throws IOException {
        Path file = Files.writeString(directory.resolve("c.login"), "{\"token\":secret");
        assertThatThrownBy(this::find).hasMessageContaining(file.toString()).hasMessageNotContaining("secret");
    }

    private Optional<LoginConnection> find(String... arguments) {
        return CommandLine.populateCommand(new Program(), arguments)
                .connection
                .findLogin(Map.of("CHRONIK_LOGIN_DIR", directory.toString()));
    }

    private static StoredLogin login(
            String cluster, String id, String token, long expiresMs, LoginEndpoint... endpoints) {
        return new StoredLogin(
                cluster,
                "URL",
                id,
                token,
                "sso:ann",
                expiresMs,
                List.of(endpoints),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static JsonObject post(TestCluster cluster, String path, JsonObject body) throws IOException {
        var request = HttpRequest.newBuilder(
                        URI.create("http://" + cluster.node(1).httpAddress().orElseThrow() + "/v1/session/sso/" + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(Json.line(body.fields())));
        return JsonObject.parse(
                HttpCall.send(request.build(), List.of(), Deadline.get()).body());
    }
}
