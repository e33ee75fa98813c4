package io.chronik.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.cli.Chronik;
import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Ports;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleRoutesTest {
    private final Path directory = TempDirs.create("chronik-it-console");
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory.resolve("open")))
            .set("group.min.session.timeout.ms", "100")
            .set("chronik.http.trusted.proxies", "127.0.0.0/8");
    private final Http http = Http.of(node);

    @BeforeAll
    void start() {
        node.start();
    }

    @AfterAll
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    private String chronik(String line) {
        String[] args = (line + (line.startsWith("generate") ? "" : " -b " + node.bootstrap())).split(" ");
        StringWriter out = new StringWriter();
        Chronik.commandLine(args)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(args);
        return out.toString();
    }

    private String metrics() {
        return Pages.get(node.httpAddress(), "/metrics").body();
    }

    @Test
    void lagAndResetsAreTheSameOnThePageInTheCommandAndInTheMetrics() {
        // Given ten records, a thousand seconds apart
        try (var producer = Clients.producer(node)) {
            for (int i = 10; i > 0; i--)
                Clients.get(producer.send(
                        new ProducerRecord<>("lag", 0, System.currentTimeMillis() - i * 1_000_000L, "k", "v")));
        }
        chronik("group reset late -t lag --to 7");

        assertThat(http.get("groups/late").at("/group/lagSeconds").asLong()).isBetween(3_000L, 3_099L);
        assertThat(chronik("group describe late")).containsPattern("TOTAL-LAG +3\nLAG-SECONDS +30\\d\\d\n");
        assertThat(metrics())
                .containsPattern("chronik_consumergroup_lag_seconds\\{consumergroup=\"late\".*} 30\\d\\d.0")
                .contains("chronik_consumergroup_events_total{consumergroup=\"late\",event=\"reset\"} 1");
        assertThat(Pattern.compile("(kafka|chronik|process)_\\w+")
                        .matcher(chronik("generate grafana-dashboard"))
                        .results()
                        .map(name -> name.group())
                        .filter(name ->
                                !name.matches("chronik_(link|share|storage|disk_full)_.*"))) // This node has none.
                .hasSizeGreaterThan(10)
                .allMatch(metrics()::contains);

        assertThat(http.get("groups/late/reset?to=start")
                        .at("/moves/0/readAgain")
                        .asLong())
                .isEqualTo(7);
        assertThat(http.ask("POST", "groups/late/reset", "{'to':'end'}")
                        .json()
                        .at("/moves/0/skipped")
                        .asLong())
                .isEqualTo(3);
        assertThat(chronik("group reset late --to undo")).containsPattern("lag +0 +10 +7 +3 +0");
        assertThat(http.get("groups/late").at("/group/totalLag").asLong()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void theTimelineTellsWhoCameAndWent(String protocol) {
        http.ask("POST", "topics", "{'topic':'" + protocol + "'}").json();
        http.ask("POST", "topics/" + protocol + "/records", "{'value':{'a': 1.50}}")
                .json();
        try (var consumer =
                Clients.consumer(node, "group.id", protocol, "group.protocol", protocol, "client.id", "shop")) {
            consumer.subscribe(List.of(protocol));
            assertThat(Clients.poll(consumer, 1).getFirst().value()).isEqualTo("{\"a\": 1.50}");
        }

        assertThat(chronik("group timeline " + protocol))
                .containsPattern("(?s)joined +shop +127.0.0.1.*left +shop .*closed");
    }

    @Test
    void theTimelineTellsWhoFellSilent() {
        http.ask("POST", "topics", "{'topic':'silent'}").json();
        http.ask("POST", "topics/silent/records", "{'value':1}").json();
        // A static member closes without a word.
        try (var consumer = Clients.consumer(
                node,
                "group.id",
                "silent",
                "group.instance.id",
                "one",
                "session.timeout.ms",
                2_000,
                "heartbeat.interval.ms",
                200)) {
            consumer.subscribe(List.of("silent"));
            Clients.poll(consumer, 1);
        }

        ClusterProcess.await("the expiry")
                .untilAsserted(() -> assertThat(
                                http.get("groups/silent").get("timeline").toString())
                        .contains("expired", "after its last heartbeat"));
    }

    @Test
    void theTimelineTellsWhoWasFenced() {
        http.ask("POST", "topics", "{'topic':'twins'}").json();
        http.ask("POST", "topics/twins/records", "{'value':1}").json();
        Object[] settings = {
            "group.id", "twins", "group.instance.id", "one", "heartbeat.interval.ms", 200, "enable.auto.commit", false
        };
        try (var first = Clients.consumer(node, settings);
                var second = Clients.consumer(node, settings)) {
            for (var consumer : List.of(first, second)) {
                consumer.subscribe(List.of("twins"));
                Clients.poll(consumer, 1);
            }

            ClusterProcess.await("the fencing")
                    .untilAsserted(() -> assertThat(
                                    http.get("groups/twins").get("timeline").toString())
                            .contains("fenced", "has taken its group.instance.id"));
        }
    }

    @Test
    void topicsAreMeasuredOnlyOnRequest() {
        http.ask("POST", "topics", "{'topic':'measured','partitions':1}").json();
        http.ask("POST", "topics/measured/records", "{'value':1}").json();

        for (String query : List.of("", "&sort=-name", "&usage=true", "&sort=sizeBytes")) {
            var topic = http.get("topics?filter=measured" + query).at("/topics/0");
            assertThat(topic.get("records").asLong()).as(query).isOne();
            assertThat(topic.at("/usage/sizeBytes").isNull()).as(query).isEqualTo(query.matches("|.*name"));
        }
    }

    @Test
    void aSecretSettingIsNotAcceptedWithoutTlsFromAnotherMachine() {
        String secret = "{'configs':{'listener.name.plaintext.ssl.key.password':'x'}}";

        assertThat(http.with("X-Forwarded-For", "203.0.113.7")
                        .ask("PATCH", "nodes/1/configs", secret)
                        .body())
                .contains("https only");
    }

    @Test
    void anOpenTransactionIsListedAndAborted() {
        try (var producer = Clients.producer(node, "transactional.id", "stuck")) {
            producer.initTransactions();
            producer.beginTransaction();
            Clients.get(producer.send(new ProducerRecord<>("undecided", "never")));
            http.ask("POST", "topics/undecided/records", "{'value':'behind'}").json();
            assertThat(http.get("transactions")
                            .at("/transactions/0/blockedRecords")
                            .asLong())
                    .isEqualTo(2);

            http.ask("POST", "transactions/abort", "{'transactionalId':'stuck'}")
                    .json();

            ClusterProcess.await("the marker")
                    .untilAsserted(() -> assertThat(http.get("topics/undecided/records?isolation=read_committed")
                                    .findValuesAsText("text"))
                            .containsExactly("behind"));
            assertThat(http.get("topics/undecided/records").findValuesAsText("text"))
                    .containsExactly("behind", "never");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Origin, http://elsewhere.example, 403",
        "Origin, null, 403",
        "Sec-Fetch-Site, cross-site, 403",
        "Sec-Fetch-Site, same-site, 403",
        "Content-Type, text/plain, 415",
        "Content-Type, application/jsonp, 415",
        "If-Match, \"tag\", 412"
    })
    void otherSitesChangeNothing(String header, String value, int status) {
        assertThat(http.with(header, value)
                        .ask("POST", "topics", "{'topic':'forged'}")
                        .status())
                .isEqualTo(status);
        assertThat(http.ask("GET", "topics/forged", "").status()).isEqualTo(404);
    }

    @Test
    void anOpenClusterWorksBehindAProxyThatPassesItsOwnPasswordOn() {
        Http proxied = http.with("Authorization", "Basic b3BzOnB3")
                .with("X-Forwarded-For", "203.0.113.7")
                .with("X-Forwarded-Proto", "https")
                .with("X-Forwarded-Host", "ops.example")
                .with("Content-Type", "Application/JSON ; charset=UTF-8");

        assertThat(proxied.get("session").at("/commands/bootstrap").asText()).isEqualTo(node.bootstrap());
        proxied.with("Origin", "https://ops.example")
                .ask("POST", "topics", "{'topic':'proxied'}")
                .json();
        assertThat(proxied.with("Origin", "http://ops.example")
                        .ask("DELETE", "topics/proxied", "")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void aNodeThatWaitsForItsClusterSaysSo() {
        int absent = Ports.free(2);
        try (NodeProcess waiting = Nodes.quick(NodeProcess.in(directory.resolve("waiting")))) {
            var _ = waiting.arguments("--join", "127.0.0.1:" + absent).launch();
            Http early = Http.of(waiting);

            ClusterProcess.await("the reason").ignoreExceptions().untilAsserted(() -> {
                Http.Answer answer = early.ask("GET", "topics", "");
                assertThat(answer.body()).contains("is not ready", ":" + absent);
                assertThat(answer.status()).isEqualTo(503);
                assertThat(answer.headers().firstValue("Retry-After")).isPresent();
            });
            assertThat(early.get("overview").at("/health/status").asText()).isEqualTo("at risk");
            assertThat(Pages.get(waiting.httpAddress(), "/console/app.js").statusCode())
                    .isEqualTo(200);
            waiting.kill();
        }
    }

    @Test
    void theCommandLineTakesTheSameFilters() {
        http.ask("POST", "topics", "{'topic':'cities'}").json();
        for (String city : List.of("Bern", "Z\\u00fcrich"))
            http.ask("POST", "topics/cities/records", "{'value':{'city':'" + city + "'}}")
                    .json();
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of("consume", "cities", "-e", "-f", "%o", "-b", node.bootstrap()));
        command.add("--filter=/Z.rich/ OR city=Bern");

        Command.Result result = Command.run(Deadline.get(), command);

        assertThat(result.out()).isEqualTo("1");
        assertThat(result.err()).contains("Try: /Z.rich/ OR value.city=Bern");
    }

    @Test
    void aNameThatAnotherSiteHasPointedHereReadsNothing() throws IOException {
        try (Socket socket = new Socket(node.host(), node.httpPort())) {
            socket.getOutputStream()
                    .write("GET /v1/topics HTTP/1.0\r\nHost: elsewhere.example\r\n\r\n".getBytes(UTF_8));
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .contains(" 403 ", "chronik.http.hosts");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "GET topics/metrisc | 404 | did you mean metrics?",
                "GET topics/a%20b | 400 | a b",
                "GET topics/metrics/records?limit=0 | 400 | limit must be an integer",
                "GET topics/metrics/records?from=@soon | 400 | not a time",
                "GET topics/metrics/records?partition=9 | 404 | has no partition 9",
                "GET topics/metrics/records?cursor=x | 400 | PARTITION:OFFSET",
                "GET topics/metrics/records/0:99 | 404 | no record at this offset",
                "POST topics { | 400 | invalid JSON",
                "POST topics {'topic':'metrics'} | 409 | exists",
                "PATCH topics/metrics {'configs':{'retention.ms':'x'}} | 400 | retention.ms",
                "GET topics?sort=colour | 400 | cannot sort by colour",
                "GET nodes/9/configs | 400 | node 9 does not exist",
                "PATCH nodes/1/configs {'configs':{'log.dirs':'x'}} | 400 | log.dirs",
                "PATCH quotas {'limits':{'producer_byte_rate':1}} | 400 | whose quota",
                "PATCH quotas {'user':'a','limits':{'producer_byte_rate':'NaN'}} | 400 | must be a number",
                "PATCH quotas {'ip':'','limits':{'producer_byte_rate':1}} | 400 | producer_byte_rate",
                "PUT topics | 405 | GET, HEAD, POST, OPTIONS",
                "GET groups/none | 404 | group none does not exist",
                "PUT balancing/replication | 400 | only 1 node(s) are active",
                "PUT nodes/9/drain | 400 | node 9 does not exist"
            })
    void whatIsWrongIsNamed(String request, int status, String reason) {
        http.ask("POST", "topics", "{'topic':'metrics'}");
        String[] parts = (request + " ").split(" ", 3);

        Http.Answer answer = http.ask(parts[0], parts[1], parts[2]);

        assertThat(answer.body()).contains(reason);
        assertThat(answer.status()).isEqualTo(status);
    }

    @Test
    void aNameThatTheProtocolCannotCarryIsRejectedAndBreaksNothing() {
        String name = "ü".repeat(16_384);

        assertThat(http.ask("DELETE", "groups/-", "{'group':'" + name + "'}").body())
                .contains("group is too long", "32767 bytes");
        assertThat(http.ask("POST", "topics", "{'topic':'t','configs':{'a':'" + name + "'}}")
                        .body())
                .contains("32767 bytes");
        assertThat(http.ask("GET", "topics", "").status()).isEqualTo(200);
    }

    @Test
    void largeRecordsAreTakenAgainAndAgain() {
        http.ask("POST", "topics", "{'topic':'large'}").json();
        for (int i = 0; i < 6; i++)
            http.ask("POST", "topics/large/records", "{'value':'" + "x".repeat(900_000) + "'}")
                    .json();

        assertThat(http.get("topics/large/records").toString()).hasSizeLessThan(10_000);
        assertThat(http.get("topics/large/records/0:5").at("/value/text").asText())
                .hasSize(900_000);
    }

    @Test
    void downloadsThatStandStillKeepNobodyFromSearching() throws IOException {
        http.ask("POST", "topics", "{'topic':'slow','configs':{'max.message.bytes':4000000}}")
                .json();
        http.ask("POST", "topics/slow/records", "{'value':'" + "x".repeat(3_000_000) + "'}")
                .json();
        List<Socket> visitors = new ArrayList<>();
        try {
            for (int i = 0; i < 4; i++) {
                Socket visitor = new Socket(node.host(), node.httpPort());
                visitors.add(visitor);
                visitor.getOutputStream()
                        .write(("POST /v1/topics/slow/export?at=0:0" + ",0:0".repeat(99)
                                        + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n\r\n")
                                .getBytes(UTF_8));
                assertThat(new String(visitor.getInputStream().readNBytes(2_000_000), 0, 20, UTF_8))
                        .contains(" 200 ");
            }

            assertThat(http.get("topics/slow/records").get("records")).hasSize(1);
        } finally {
            for (Socket visitor : visitors) visitor.close();
        }
    }

    @Test
    void anExportHasEachRecordOnceWhateverItsSize() {
        List<Integer> sizes = List.of(5, 3_000_000, 600_000, 600_001, 7, 2_500_000, 9);
        http.ask("POST", "topics", "{'topic':'sizes','configs':{'max.message.bytes':4000000}}")
                .json();
        for (int size : sizes)
            http.ask("POST", "topics/sizes/records", "{'value':'" + "X".repeat(size) + "'}")
                    .json();

        assertThat(http.ask("POST", "topics/sizes/export", "{'from':'oldest'}")
                        .body()
                        .lines())
                .map(line -> line.lastIndexOf('X') + 1 - line.indexOf('X'))
                .isEqualTo(sizes);
    }

    @Test
    void aSeedThatIsRefusedEndsTheStartAndDeletesNothing() throws IOException {
        Path seed = Files.writeString(
                directory.resolve("too large"),
                "{'topic':'t','value':'taken'}\n{'topic':'t','value':'%s'}"
                        .formatted("x".repeat(2_000_000))
                        .replace('\'', '"'));
        try (NodeProcess seeded = NodeProcess.in(directory.resolve("refused")).arguments("--seed", seed.toString())) {
            assertThat(seeded.launch().join()).isFalse();
            assertThat(seeded.awaitExit(Duration.ofMinutes(1))).isEqualTo(1);
            assertThat(seeded.tail()).contains("cannot seed topic t", "delete it");

            assertThat(Http.of(seeded.start()).get("topics/t/records").findValuesAsText("text"))
                    .containsExactly("taken");
        }
    }

    /// Its clients are told an address at which there is nothing, as behind the ports of a container.
    @Test
    void aNodeWithLoginsASeedAndAReadOnlyConsole() throws IOException {
        Path seed = Files.writeString(directory.resolve("seed"), "{\"topic\":\"seeded\",\"value\":\"first\"}");
        try (NodeProcess guarded = NodeProcess.in(directory.resolve("guarded"))
                .arguments("--seed", seed.toString())
                .set("chronik.console", "read-only")
                .set("chronik.registry.enable", "false")
                .set("chronik.http.trusted.proxies", "127.0.0.1")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ann")
                .set("advertised.listeners", "PLAINTEXT://127.0.0.1:" + Ports.free(1))
                .set("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required"
                                + " user_ann=\"secret\" user_bob=\"other\";")
                .start()) {
            guarded.terminate();
            Http nobody = Http.of(guarded.start());
            assertThat(nobody.ask("GET", "topics", "").status()).isEqualTo(401);
            assertThat(nobody.ask("POST", "session", "{'user':'ann','password':'guess'}")
                            .status())
                    .isEqualTo(401);
            Http ann = nobody.with(
                    "Authorization",
                    "Bearer "
                            + nobody.ask("POST", "session", "{'user':'ann','password':'secret'}")
                                    .json()
                                    .get("token")
                                    .asText());

            assertThat(ann.get("topics/seeded/records").findValuesAsText("text"))
                    .containsExactly("first");
            assertThat(ann.get("subjects").get("enabled").asBoolean()).isFalse();
            assertThat(ann.ask("GET", "subjects/any", "").body()).contains("chronik.registry.enable=false");
            Http bob = nobody.with(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString("bob:other".getBytes(UTF_8)));
            assertThat(bob.ask("GET", "topics/seeded/records", "").status()).isEqualTo(403);
            assertThat(bob.get("topics?sort=-sizeBytes").get("total").asInt()).isZero();
            assertThat(bob.get("overview").get("partitions").asInt()).isZero();
            assertThat(bob.get("overview").at("/members/0").toString())
                    .contains("\"version\":null,\"sizeBytes\":null,\"vitals\":null");
            for (String path : List.of("topics/seeded/usage", "quotas", "nodes/1/configs", "nodes/default/configs"))
                assertThat(bob.ask("GET", path, "").status()).as(path).isEqualTo(403);
            assertThat(ann.get("nodes/1/configs").toString())
                    .contains("plaintext.plain.sasl.jaas.config")
                    .doesNotContain("user_ann");
            Http remoteBob = bob.with("X-Forwarded-For", "203.0.113.7");
            assertThat(remoteBob.ask("GET", "topics", "").body()).contains("https only");
            assertThat(remoteBob
                            .with("X-Forwarded-Proto", "https")
                            .ask("GET", "topics/seeded", "")
                            .status())
                    .isEqualTo(403);
            ClusterProcess.await("the audit log")
                    .until(() -> guarded.logLines().stream()
                            .anyMatch(line -> line.contains("denied") && line.contains("203.0.113.7")));
            Http pageBehindProxy =
                    nobody.with("Authorization", "Basic b3BzOnB3").with("Chronik-Session", "none");
            assertThat(pageBehindProxy.get("session").get("login").asText()).isEqualTo("required");
            assertThat(pageBehindProxy.ask("GET", "topics", "").body()).contains("needsLogin");
            assertThat(Pattern.compile("\\| `(POST|PUT|PATCH|DELETE) /v1/(\\S+)`")
                            .matcher(Files.readString(Path.of("../../docs/reference/http-api.md"))
                                    .replaceAll("[{}]", ""))
                            .results()
                            .filter(route ->
                                    !route.group(2).matches(".*(session|search|export)|sql|(search|session)/.*")))
                    .hasSizeGreaterThan(10)
                    .allSatisfy(route -> assertThat(ann.ask(route.group(1), route.group(2), "{}")
                                    .body())
                            .contains("read-only"));
            ann.ask("DELETE", "session", "").json();
            assertThat(ann.ask("GET", "topics", "").status()).isEqualTo(401);
        }
    }
}
