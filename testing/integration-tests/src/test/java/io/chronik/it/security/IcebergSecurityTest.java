package io.chronik.it.security;

import static io.chronik.it.cluster.ClusterProcess.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.objectstore.s3.SeaweedFs;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The users and ACLs of Iceberg tables in S3. Alice may read the topic `sales`, describe `listed`, and delete `owned`.
/// The topic `hidden` writes the table `renamed`, and her ACL on a topic of that name must not apply to it.
@Tag("node")
@SuppressWarnings("NullAway.Init")
class IcebergSecurityTest {
    private static final String TABLES = "/iceberg/v1/namespaces/chronik/tables";
    private static final String ALICE = "alice:alice-secret";
    private static final String ADMIN = "admin:admin-secret";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private static Path directory;

    @AutoClose
    private static SeaweedFs store;

    @AutoClose
    private static SaslNode node;

    @BeforeAll
    static void start() throws IOException {
        Prerequisites.seaweedFs();
        store = SeaweedFs.start(directory.resolve("store"), Ports.free(SeaweedFs.PORTS));
        node = new SaslNode(0, process -> {
            process.set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                    .set("super.users", "User:admin")
                    .environment("AWS_EC2_METADATA_DISABLED", "true");
            for (String setting : SeaweedFs.settings(store.endpoint(), "secured"))
                process.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        });
        for (String user : List.of("admin", "alice")) {
            Files.writeString(directory.resolve(user), """
                    security.protocol=SASL_PLAINTEXT
                    sasl.mechanism=PLAIN
                    sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
                    username="%s" password="%s-secret";
                    """.formatted(user, user));
        }
        for (String acl :
                List.of("read topic:sales", "describe topic:listed", "delete topic:owned", "all topic:renamed"))
            chronik("admin", "acl add alice " + acl).expectSuccess();
        String create = "topic create -c chronik.iceberg.enable=true -c chronik.iceberg.commit.interval.ms=200 ";
        chronik("admin", create + "sales listed owned").expectSuccess();
        chronik("admin", create + "hidden -c chronik.iceberg.table.name=renamed")
                .expectSuccess();
        try (var producer = Clients.producer(node, SaslNode.plain("admin", "admin-secret"))) {
            for (String topic : List.of("sales", "listed", "owned", "hidden"))
                Clients.get(producer.send(new ProducerRecord<>(topic, "{\"salary\":1}")));
        }
        for (String table : List.of("sales", "listed", "owned", "renamed"))
            await(table).untilAsserted(() -> assertHasItsRow(table));
    }

    @Test
    void requestsWithoutValidCredentialsGet401() {
        for (String path : List.of("/iceberg/v1/config", TABLES, TABLES + "/sales", "/v1/iceberg")) {
            for (String credentials : List.of("", "alice:wrong-secret"))
                assertThat(send(credentials, "GET", path).statusCode()).as(path).isEqualTo(401);
        }
    }

    @Test
    void listsHaveOnlyTheTablesWhoseTopicsTheUserMayDescribe() {
        assertThat(List.of(
                        send(ALICE, "GET", TABLES).body(),
                        send(ALICE, "GET", "/v1/iceberg").body(),
                        chronik("alice", "iceberg status").out()))
                .allSatisfy(list -> assertThat(list).contains("sales", "listed").doesNotContain("hidden", "renamed"));
        assertThat(send(ADMIN, "GET", TABLES).body()).contains("renamed");
    }

    @Test
    void loadingATableNeedsReadOnItsTopic() {
        assertThat(send(ALICE, "GET", TABLES + "/sales").body()).contains("salary");
        assertThat(send(ALICE, "GET", TABLES + "/listed").statusCode()).isEqualTo(403);

        HttpResponse<String> hidden = send(ALICE, "GET", TABLES + "/renamed");
        assertThat(hidden.statusCode()).isIn(403, 404);
        assertThat(hidden.body()).doesNotContain("hidden", "salary");
    }

    @Test
    void readersAreToldTheEndpointOfTheStore() {
        assertThat(send(ALICE, "GET", "/iceberg/v1/config").body()
                        + send(ALICE, "GET", TABLES + "/sales").body())
                .contains(store.endpoint().toString());
    }

    @Test
    void notEvenASuperUserChangesATableThroughTheCatalog() {
        for (String method : List.of("POST", "DELETE"))
            assertThat(send(ADMIN, method, TABLES + "/sales").statusCode()).isBetween(400, 499);
        assertHasItsRow("sales");
    }

    @Test
    void resumePurgeAndDropNeedDeleteOnTheTopic() {
        for (String change : List.of("iceberg resume -y ", "iceberg purge -y --all ", "iceberg drop -y ")) {
            assertThat(chronik("alice", change + "sales").err()).contains("DELETE");
            assertThat(chronik("alice", change + "renamed").err()).isNotEmpty().doesNotContain("hidden");
            assertHasItsRow("sales");
            assertHasItsRow("renamed");
            chronik("alice", change + "owned").expectSuccess();
        }
        await("the audit log")
                .untilAsserted(() -> assertThat(node.process().logLines())
                        .anySatisfy(line -> assertThat(line).contains("denied", "User:alice", "DELETE", "sales"))
                        .anySatisfy(line -> assertThat(line).contains("AuditLog", "who=User:alice", "owned"))
                        .noneMatch(line -> line.contains(SeaweedFs.SECRET_KEY)));
    }

    private static void assertHasItsRow(String table) {
        assertThat(chronik("admin", "iceberg status -o json " + table).out()).contains("\"rows\":1,");
    }

    private static Command.Result chronik(String user, String line) {
        return SecurityCommands.chronik(
                line + " -b " + node.bootstrap() + " --command-config " + directory.resolve(user));
    }

    /// Asks for the store's credentials, as pyiceberg does by default, and checks that no response has them.
    private static HttpResponse<String> send(String credentials, String method, String path) {
        var request = HttpRequest.newBuilder(
                        URI.create("http://" + node.process().httpAddress() + path))
                .timeout(Duration.ofSeconds(60))
                .header("Content-Type", "application/json")
                .header("X-Iceberg-Access-Delegation", "vended-credentials")
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (!credentials.isEmpty())
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
        var response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.body()).doesNotContain(SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY);
        return response;
    }
}
