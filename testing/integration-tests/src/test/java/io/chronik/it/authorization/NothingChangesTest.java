package io.chronik.it.authorization;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.cli.Chronik;
import io.chronik.it.authorization.TeamsNode.Person;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import picocli.CommandLine;

/// Sends each route that changes something an unknown field, and each route and command that destroys something its dry
/// run. A new one counts as destructive until it is listed here.
@Tag("node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NothingChangesTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// They change nothing, are another product's, or get all that an identity provider has added to its redirect.
    private static final Set<String> LENIENT =
            Set.of("POST /v1/subjects/{subject}/check", "POST /iceberg/v1/oauth/tokens", "POST /v1/session/sso/finish");

    private static final Set<String> HARMLESS_ROUTES = listed("""
            POST /v1/topics, POST /v1/topics/{topic}/records, POST /v1/trash/restore, PUT /v1/scrub
            PATCH /v1/links/{link}, POST /v1/links/{link}/pause, POST /v1/links/{link}/resume
            POST /v1/security/acls, POST /v1/security/groups/{group}/members, POST /v1/security/users/{user}/reinstate
            PATCH /v1/registry/config, PATCH /v1/subjects/{subject}/config, POST /v1/subjects/{subject}/versions
            POST /v1/session, POST /v1/session/sso/begin
            POST /v1/session/sso/device, POST /v1/session/sso/device/poll
            POST /v1/session/sso/check/finish, POST /v1/session/sso/check/device/poll, POST /v1/session/sso/check/token""");

    /// A command with one of these last words only reads.
    private static final Set<String> READS = listed("""
            list, describe, status, check, verify, get, diff, export, report, timeline, topology, trash, health, losses, disk
            can, whoami, names, consume, sql, search""");

    private static final Set<String> HARMLESS_COMMANDS = listed("""
            produce, demo, topic restore, schema register, schema config, backup now, scrub start, node add-voter
            link pause, link resume, link alter, acl add, security acl add, security group add, security quota set
            security init, security renew""");

    /// This node lacks their object or other nodes, so they must fail.
    private static final Set<String> WITHOUT_OBJECT = listed("""
            POST /v1/links, POST /v1/links/{link}/promote, DELETE /v1/links/{link}, link create, link promote, link delete
            POST /v1/transactions/abort, transactions abort, POST /v1/redrive, queue redrive
            PUT /v1/balancing/replication, cluster replicate, node drain, node remove, security finish
            DELETE /v1/security/logins/{login}, security user reinstate""");

    /// In place of the samples of `rules.tsv` that would change nothing anyway.
    private static final Map<String, String> SAMPLES = Map.of(
            "POST /v1/groups/{group}/reset", "{\"to\":\"end\"}",
            "chronik topic create", "new",
            "chronik group reset", "clerks --to end",
            "chronik security finish", "--directory DIR/ca");

    private final TeamsNode node = new TeamsNode();
    private final Map<String, Rule> rules = Rule.all();

    NothingChangesTest() throws IOException {}

    private static Set<String> listed(String text) {
        return Stream.of(text.split(", |\n")).collect(Collectors.toSet());
    }

    @BeforeAll
    void start() throws IOException {
        node.start();
        for (String line : List.of(
                "topic create posted created",
                "security acl add leaver read topic:payroll",
                "security group add clerks leaver",
                "security team add web",
                "security group add web leaver",
                "security quota set --user leaver producer_byte_rate=2MiB"))
            node.run(Person.ROOT, line).expectSuccess();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @TestFactory
    Stream<DynamicTest> aRouteThatChangesSomethingRejectsAnUnknownField() throws IOException {
        return changingRoutes().stream()
                .map(route -> unchanged(route.name(), () -> {
                    ObjectNode body = (ObjectNode) JSON.readTree(route.body().isEmpty() ? "{}" : route.body());
                    for (var response : List.of(
                            send(route, "surprise=1", route.body()),
                            send(route, "dryRun", route.body()),
                            send(route, "", body.put("surprise", true).toString()))) {
                        assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
                        assertThat(response.body())
                                .containsPattern("unknown parameter 'surprise'|'dryRun' has no value");
                    }
                }));
    }

    @TestFactory
    Stream<DynamicTest> aDestructiveRouteHasADryRun() throws IOException {
        return changingRoutes().stream()
                .filter(route -> !HARMLESS_ROUTES.contains(route.name()))
                .map(route -> unchanged(route.name(), () -> {
                    ObjectNode body = (ObjectNode) JSON.readTree(route.body().isEmpty() ? "{}" : route.body());
                    for (var empty : List.of(
                            send(route, "", body.put("dryRun", "").toString()), send(route, "dryRun=", route.body())))
                        assertThat(empty.statusCode()).as(empty.body()).isBetween(400, 499);
                    var response = send(route, "dryRun=true", route.body());
                    assertThat(response.body()).doesNotContain("unknown parameter");
                    assertThat(response.statusCode() != 200)
                            .as(response.body())
                            .isEqualTo(WITHOUT_OBJECT.contains(route.name()));
                }));
    }

    @TestFactory
    Stream<DynamicTest> aDestructiveCommandHasADryRun() {
        return commands(Chronik.commandLine())
                .filter(name -> !READS.contains(name.replaceFirst(".* ", "")) && !HARMLESS_COMMANDS.contains(name))
                .map(name -> unchanged(name, () -> {
                    var result = node.run(Person.ROOT, (name + " --dry-run " + sampleOf("chronik " + name)).strip());
                    assertThat(result.exitCode())
                            .as(result.err() + result.out())
                            .isEqualTo(WITHOUT_OBJECT.contains(name) ? 1 : 0);
                }));
    }

    @TestFactory
    Stream<DynamicTest> aDryRunAlsoCoversTheOtherActionsOfACommand() {
        return Stream.of("topic delete payroll trashed --purge", "node drain 1 --cancel")
                .map(line -> unchanged(
                        line, () -> node.run(Person.ROOT, line + " --dry-run").expectSuccess()));
    }

    @Test
    void theDryRunOfDeletingAProtectedTopicFails() {
        node.run(Person.ROOT, "topic create protected -c chronik.deletion.protection=true")
                .expectSuccess();

        assertThat(node.run(Person.ROOT, "topic delete protected --dry-run").err())
                .contains("chronik.deletion.protection");
        assertThat(node.send(Person.ROOT, "DELETE", "/v1/topics/protected?dryRun=true", "")
                        .body())
                .contains("chronik.deletion.protection");
    }

    @TestFactory
    Stream<DynamicTest> aRequestThatIsRejectedInPartChangesNothing() {
        return Stream.of(
                        List.of(
                                "PATCH",
                                "/v1/topics/payroll",
                                "{\"partitions\":2000000000,\"configs\":{\"retention.ms\":\"77777777\"}}"),
                        List.of("DELETE", "/v1/security/users/leaver?mechanisms=SCRAM-SHA-1", ""),
                        List.of("DELETE", "/v1/topics/posted?dryRun=false", "{\"dryRun\":true}"))
                .map(sent -> unchanged(
                        sent.get(1),
                        () -> assertThat(node.send(Person.ROOT, sent.get(0), sent.get(1), sent.get(2))
                                        .statusCode())
                                .isEqualTo(400)));
    }

    @Test
    void aMisspeltFieldGetsTheNearestAlsoInAnArray() {
        assertThat(node.send(Person.ROOT, "POST", "/v1/topics", "{\"topic\":\"t\",\"config\":{}}")
                        .body())
                .contains("unknown parameter 'config'; did you mean configs?");
        assertThat(node.send(
                                Person.ROOT,
                                "POST",
                                "/v1/topics/posted/records",
                                "{\"value\":1,\"headers\":[{\"key\":\"k\",\"val\":\"v\"}]}")
                        .body())
                .contains("unknown parameter 'val' in headers; did you mean value");
    }

    @Test
    void aWriteAcceptsWhatItsReadReturned() {
        String record = node.send(Person.ROOT, "POST", "/v1/topics/payroll/export", "{}")
                .body();
        String schema = node.send(Person.ROOT, "GET", "/v1/subjects/salary/versions/1?unknown=1", "")
                .body();

        assertThat(node.send(Person.ROOT, "POST", "/v1/topics/created/records", record)
                        .statusCode())
                .isEqualTo(200);
        assertThat(node.send(Person.ROOT, "POST", "/v1/subjects/salary/versions", schema)
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void aWriteHonoursTheFieldsOfItsReadThatItCanSet() throws IOException {
        node.run(Person.ROOT, "topic create timed -p 1").expectSuccess();
        long timestampMs = System.currentTimeMillis() - 60_000;

        write(200, "POST topics/timed/records", "{'value':'v','timestamp':" + timestampMs + "}");
        write(200, "PUT security/users/single", "{'password':'secret','mechanisms':['SCRAM-SHA-512']}");
        write(200, "PATCH quotas", "{'entity':{'user':'single'},'limits':{'producer_byte_rate':3000000}}");

        assertThat(read("/v1/topics/timed/records").findValue("timestamp").asLong())
                .isEqualTo(timestampMs);
        String parts =
                "'key':'/w==','keyEncoding':'base64','value':{'cut':1},'headers':[{'key':'h','value':'é'},{'key':'n'}]";
        write(200, "POST topics/timed/records", "{" + parts + "}");
        JsonNode original = read("/v1/topics/timed/records/0:1");
        write(200, "POST topics/timed/records", original.toString());
        write(400, "POST topics/timed/records", original.toString().replace("\"cut\":false", "\"cut\":true"));
        for (String part : List.of("key", "value", "headers"))
            assertThat(read("/v1/topics/timed/records/0:2").required(part)).isEqualTo(original.required(part));
        assertThat(read("/v1/security").toString())
                .contains("{\"user\":\"single\",\"mechanisms\":[\"SCRAM-SHA-512\"]}");
        assertThat(read("/v1/quotas").toString()).contains("single");
    }

    @Test
    void aReadThatIsSentBackIsAcceptedWithItsEdits() throws IOException {
        // Given
        node.run(Person.ROOT, "topic create echoed -p 2").expectSuccess();
        write(200, "PUT security/users/echo", "{'password':'secret'}");
        write(200, "PATCH quotas", "{'user':'echo','limits':{'producer_byte_rate':3e6,'consumer_byte_rate':4e6}}");
        String topic = read("/v1/topics/echoed").toString();

        // When
        write(200, "PATCH topics/echoed", topic);
        write(200, "POST topics", topic.replace("echoed", "echoed-too"));
        write(200, "PATCH topics/echoed", topic.replace("\"partitions\":2", "\"partitions\":3"));
        write(200, "DELETE security/users/echo", "{'mechanisms':['SCRAM-SHA-256']}");
        write(200, "DELETE quotas", "{'entity':{'user':'echo'},'limits':{'producer_byte_rate':3000000}}");

        // Then
        assertThat(write(400, "PATCH topics/echoed", topic.replace("\"replicas\":1", "\"replicas\":3")))
                .contains("cannot set replicas, which is 1");
        assertThat(read("/v1/topics/echoed").required("partitions")).hasSize(3);
        assertThat(read("/v1/topics/echoed-too").required("partitions")).hasSize(2);
        assertThat(read("/v1/security").toString()).contains("{\"user\":\"echo\",\"mechanisms\":[\"SCRAM-SHA-512\"]}");
        assertThat(read("/v1/quotas").toString()).contains("{\"user\":\"echo\"},\"limits\":{\"consumer_byte_rate\"");
    }

    /// `body` may have ' for ". Returns the response.
    private String write(int status, String request, String body) {
        List<String> words = List.of(request.split(" ", 2));
        var response = node.send(Person.ROOT, words.getFirst(), "/v1/" + words.getLast(), body.replace('\'', '"'));
        assertThat(response.statusCode()).as(request + ": " + response.body()).isEqualTo(status);
        return response.body();
    }

    private DynamicTest unchanged(String name, Executable request) {
        return DynamicTest.dynamicTest(name, () -> {
            List<Object> before = state();
            request.execute();
            assertThat(state()).isEqualTo(before);
        });
    }

    /// The metadata's digest would not do, because it changes in the background.
    private List<Object> state() throws IOException {
        List<Object> state = new ArrayList<>();
        for (String path : List.of(
                "security",
                "security/groups",
                "quotas",
                "links",
                "nodes/1/configs",
                "nodes/default/configs",
                "topics/payroll/configs",
                "groups/clerks/configs",
                "subjects?deleted=true",
                "registry/config")) state.add(read("/v1/" + path));
        state.add(read("/v1/topics/payroll").required("partitions"));
        state.add(node.run(Person.ROOT, "topic list").expectSuccess().out());
        state.add(read("/v1/trash").findValuesAsText("id"));
        state.add(read("/v1/groups/clerks").findValuesAsText("currentOffset").getFirst());
        state.add(read("/v1/iceberg").findValuesAsText("rows").getFirst());
        return state;
    }

    private JsonNode read(String path) throws IOException {
        var response = node.send(Person.ROOT, "GET", path, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body());
    }

    private HttpResponse<String> send(RouteSample route, String query, String body) {
        String path = route.path() + (route.path().contains("?") ? "&" : "?") + query;
        return node.send(Person.ROOT, route.method(), path, body);
    }

    private List<RouteSample> changingRoutes() throws IOException {
        JsonNode paths = JSON.readTree(
                        Path.of("../../docs/reference/openapi.json").toFile())
                .required("paths");
        List<RouteSample> routes = new ArrayList<>();
        for (RouteSample route : RouteSample.all(name -> sampleOf(name).replace("SELF", node.bootstrap()))) {
            String access = paths.path(route.name().replaceFirst(".* ", ""))
                    .path(route.method().toLowerCase(Locale.ROOT))
                    .path("x-access-level")
                    .asText();
            if (access.matches("WRITE|SAME_ORIGIN") && !route.method().equals("GET") && !LENIENT.contains(route.name()))
                routes.add(route);
        }
        return routes;
    }

    /// Those that connect to a cluster, without the word `chronik`.
    private static Stream<String> commands(CommandLine command) {
        Stream<String> below =
                new LinkedHashSet<>(command.getSubcommands().values()).stream().flatMap(NothingChangesTest::commands);
        return command.getCommandSpec().findOption("--command-config") == null
                ? below
                : Stream.concat(
                        below,
                        Stream.of(command.getCommandSpec().qualifiedName().substring("chronik ".length())));
    }

    private String sampleOf(String name) {
        return SAMPLES.getOrDefault(name, requireNonNull(rules.get(name), name).sample());
    }
}
