package io.chronik.it.security;

import static io.chronik.it.cluster.ClusterProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Principals;
import io.chronik.commands.client.LoginTokenHandler;
import io.chronik.harness.Deadline;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.protocol.JsonObject;
import io.chronik.server.StubProvider;
import io.chronik.tls.https.HttpCall;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A person and a service with 300 groups at every port of a cluster from `security init`. Only their groups have ACLs.
@Tag("node")
@Isolated("each command's new JVM must complete a TLS handshake within the node's 10 s")
@SuppressWarnings("NullAway.Init")
class SingleSignOnTest {
    private static final List<String> GROUPS =
            Stream.generate(() -> UUID.randomUUID().toString()).limit(300).toList();
    private static final String BROWSER = "curl -sL --noproxy 127.0.0.1";

    /// What each route's response contains.
    private static final Map<String, String> ROUTES = Map.of(
            "/v1/topics/sales/records",
            "4711",
            "/v1/sql?query=FROM+sales",
            "4711",
            "/sales/_search",
            "4711",
            "/subjects",
            "sales-rules",
            "/v1/subjects",
            "sales-rules",
            "/iceberg/v1/namespaces/chronik/tables/sales",
            "amount",
            "/v1/security/whoami",
            GROUPS.getLast());

    @TempDir
    private static Path directory;

    @AutoClose
    private static StubProvider provider;

    @AutoClose
    private static NodeProcess node;

    private static SecurityCommands administrator;
    private static Path authority;
    private static int postgresPort;

    @BeforeAll
    static void start() throws IOException {
        Prerequisites.program("curl");
        Prerequisites.program("psql");
        provider = new StubProvider();
        provider.claims.put("groups", GROUPS);
        postgresPort = Ports.free(1);
        node = Nodes.quick(NodeProcess.in(directory.resolve("node")))
                .set("chronik.oidc.issuer", provider.url())
                .set("chronik.oidc.client.id", StubProvider.CLIENT)
                .set("chronik.sql.postgres.listener", "127.0.0.1:" + postgresPort)
                .set("chronik.storage.url", "file://" + directory.resolve("store"))
                .start();
        String features =
                " -c chronik.search.enable=true -c chronik.iceberg.enable=true -c chronik.iceberg.commit.interval.ms=200";
        Cli.run(node, ("topic create sales" + features).split(" ")).expectSuccess();
        Cli.run(node, "topic", "create", "sales-denied", "other").expectSuccess();
        Cli.run(
                        node,
                        "schema",
                        "register",
                        "sales-rules",
                        Files.writeString(directory.resolve("a.avsc"), "\"long\"")
                                .toString())
                .expectSuccess();
        try (var producer = Clients.producer(node)) {
            Clients.get(producer.send(new ProducerRecord<>("sales", "{\"amount\":4711}")));
        }
        administrator = new SecurityCommands(directory.resolve("security"), node);
        authority = administrator.files().resolve("authority.pem");
        for (String line : List.of(
                "init",
                "acl add Group:" + GROUPS.getFirst() + " read topic:sales subject:sales --pattern prefixed",
                "acl add Group:" + GROUPS.getLast() + " all topic:sales-denied --deny",
                "finish")) administrator.security(line).expectSuccess();
    }

    @Test
    void aServicesTokenWorksEverywhere() throws Exception {
        String token = provider.token(Map.of("preferred_username", "loader"));

        assertAdmitted(token);
        assertSeesOnlySales(service(token));
        assertRejected(provider.token(Map.of("aud", "other")));
    }

    @Test
    void aTokenWorksAsAPasswordUpTo64KiB() throws Exception {
        String large = provider.token(Map.of("padding", "x".repeat(36_000)));
        String tooLarge = provider.token(Map.of("padding", "x".repeat(38_000)));
        assertThat(64 << 10).isStrictlyBetween(large.length(), tooLarge.length());

        assertThat(psql(large).expectSuccess().out()).contains("4711");
        assertThat(psql(tooLarge).err()).contains("the limit is 65535");
    }

    @Test
    void aLoginWorksEverywhereUntilItIsRevokedOrEnded() throws Exception {
        // Given
        assertThat(chronik("login " + node.httpAddress()).err()).contains("--ca-file");
        assertThat(printed("login " + node.httpAddress() + " --ca-file " + authority + " -b localhost:" + node.port()))
                .contains("as User:sso:ann");
        String token = printed("login --print token");

        // Then
        try (Stream<Path> files = Files.list(directory.resolve("logins"))) {
            assertThat(files)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo("rw-------"));
        }
        assertAdmitted(token);
        Properties client = new Properties();
        client.load(new StringReader(printed("login --print java")));
        assertSeesOnlySales(client);
        List<String> commands = List.of("topic list", "schema list", "search sales -o json", "sql FROM\tsales");
        for (String line : commands) assertThat(printed(line)).containsAnyOf("sales", "4711");

        // When it is revoked
        String id = JsonObject.parse(send("GET", "/v1/security/logins", token).body())
                .object("logins")
                .text("id");
        assertThat(send("DELETE", "/v1/security/logins/" + id, token).statusCode())
                .isEqualTo(200);
        assertRejected(token);
        for (String line : commands)
            assertThat(chronik(line).err()).as(line).contains("was revoked; run `chronik login");

        // When the next one is ended
        assertThat(chronik("login --device").expectSuccess().err()).contains("AB-CD");
        assertThat(printed("login --print java")).contains("bootstrap.servers=localhost");
        String next = printed("login --print token");
        assertThat(printed("logout")).startsWith("Logged out");
        assertThat(send("GET", "/v1/topics", next).statusCode()).isEqualTo(401);
        assertThat(directory.resolve("logins")).isEmptyDirectory();
    }

    @Test
    void aCheckInTheBrowserShowsTheAclsOfALogin() {
        assertThat(printed("security oidc check " + node.httpAddress() + " --ca-file " + authority))
                .contains("ACCEPTED", "User:sso:ann", "sales-denied");
    }

    @Test
    void theManualsCommandsCheckAndUseALogin(@TempDir Path home) {
        try (ManualPage page = ManualPage.of("security/single-sign-on.md", home)) {
            page.replace("kafka.example.com:8080", node.httpAddress())
                    .replace("authority.pem", authority.toString())
                    .environment("CHRONIK_LOGIN_DIR", home.resolve("logins").toString())
                    .environment("BROWSER", BROWSER)
                    .environment("CHRONIK_COMMAND_CONFIG", administrator.files() + "/admin.properties");
            assertThat(page.run("oidc check").out()).contains("ACCEPTED");

            page.environment("CHRONIK_COMMAND_CONFIG", "");
            assertThat(page.run("chronik login").out()).contains("User:sso:ann", GROUPS.getLast());
            page.assertEveryCommandCovered();
        }
    }

    @Test
    void aReinstatedUsersDeadLettersDoNotGetItsOldGroupsBack() throws Exception {
        // Given
        administrator
                .security("acl add Group:queues all group:jobs topic:dlq.jobs")
                .expectSuccess();
        var group = new ConfigResource(ConfigResource.Type.GROUP, "jobs");
        var setting = new AlterConfigOp(
                new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.jobs"), AlterConfigOp.OpType.SET);
        try (Admin leaver =
                Admin.create(service(provider.token(Map.of("preferred_username", "Bob@shop", "groups", "queues"))))) {
            Clients.get(leaver.incrementalAlterConfigs(Map.of(group, List.of(setting)))
                    .all());
        }
        assertThat(ownerOf(group)).isEqualTo(Principals.user("sso:Bob@shop", List.of("queues")));

        // When
        assertThat(administrator
                        .security("user revoke sso:bob@shop")
                        .expectSuccess()
                        .out())
                .contains("jobs writes dead letters");
        administrator.security("user reinstate sso:bob@shop").expectSuccess();

        // Then
        assertThat(ownerOf(group)).hasToString("Revoked:sso:bob@shop");
    }

    private static KafkaPrincipal ownerOf(ConfigResource group) throws Exception {
        try (Admin admin = Admin.create(administrator.properties("admin.properties"))) {
            Config config = Clients.get(admin.describeConfigs(List.of(group)).all())
                    .values()
                    .iterator()
                    .next();
            return Principals.decode(
                    config.get("chronik.share.dead.letter.owner").value().split(" ", 3)[2]);
        }
    }

    private static Properties service(String token) throws Exception {
        Properties client = administrator.properties("user.properties");
        client.put("sasl.mechanism", "OAUTHBEARER");
        client.put("sasl.login.callback.handler.class", LoginTokenHandler.class.getName());
        client.put(
                "sasl.jaas.config", OAuthBearerLoginModule.class.getName() + " required password=\"" + token + "\";");
        return client;
    }

    private static void assertSeesOnlySales(Properties client) {
        try (Admin admin = Admin.create(client)) {
            assertThat(Clients.get(admin.listTopics().names())).containsExactly("sales");
        }
    }

    private static void assertAdmitted(String token) throws IOException {
        ROUTES.forEach((path, text) -> await(path)
                .untilAsserted(() -> assertThat(read(path, token).body()).contains(text)));
        assertThat(read("/v1/topics/sales-denied/records", token).statusCode()).isEqualTo(403);
        assertThat(psql(token).expectSuccess().out()).contains("4711");
    }

    private static void assertRejected(String token) throws IOException {
        for (String path : ROUTES.keySet())
            assertThat(read(path, token).statusCode()).as(path).isEqualTo(401);
        assertThat(psql(token).err()).contains("FATAL");
    }

    private static Command.Result psql(String token) {
        return Command.run(
                Deadline.get(),
                Map.of("PGPASSWORD", token),
                "",
                List.of(
                        "psql",
                        "-X",
                        "postgresql://token@127.0.0.1:" + postgresPort + "/chronik?sslmode=require",
                        "-c",
                        "FROM sales"));
    }

    private static HttpResponse<String> read(String path, String token) throws IOException {
        return send(path.startsWith("/v1/sql") ? "POST" : "GET", path, token);
    }

    private static HttpResponse<String> send(String method, String path, String token) throws IOException {
        var request = HttpRequest.newBuilder(URI.create("https://" + node.httpAddress() + path))
                .headers("Content-Type", "application/json", "Authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.noBody());
        return HttpCall.send(request.build(), HttpCall.authorities(authority), Deadline.get());
    }

    private static String printed(String line) {
        return chronik(line).expectSuccess().out().strip();
    }

    private static Command.Result chronik(String line) {
        return Command.run(
                Deadline.get(),
                Map.of("CHRONIK_LOGIN_DIR", directory.resolve("logins").toString(), "BROWSER", BROWSER),
                "",
                Stream.concat(NodeProcess.chronik().stream(), Stream.of(line.split(" ")))
                        .toList());
    }
}
