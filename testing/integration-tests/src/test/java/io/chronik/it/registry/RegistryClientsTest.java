package io.chronik.it.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Unchanged clients for Python, JavaScript and Go share topics in each format. They all write first: two versions of
/// a schema with a reference, with the id in the prefix and in a header. The node validates every payload.
/// `clients/README.md` describes the programs.
@Tag("files")
class RegistryClientsTest {
    private static final List<String> CLIENTS = List.of("python", "js", "go");
    private static final List<String> FORMATS = List.of("avro", "json", "protobuf");
    private static final List<String> TOPICS =
            List.of("avro", "json", "protobuf", "lines-python", "lines-js", "lines-go");
    private static final Map<String, String> ENVIRONMENT =
            Map.of("SCHEMAS", OtherClients.SCRIPTS.resolve("schemas").toString());

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static NodeProcess node;

    @BeforeAll
    static void writeWithEachClient() {
        node = Nodes.quick(NodeProcess.in(directory.resolve("node")));
        CLIENTS.forEach(OtherClients::install);
        node.start();
        try (Admin admin = Clients.admin(node)) {
            List<NewTopic> topics = TOPICS.stream()
                    .map(name -> new NewTopic(name, 1, (short) 1)
                            .configs(Map.of("chronik.value.schema.validation", "payload")))
                    .toList();
            Clients.get(admin.createTopics(topics).all());
        }
        run(program("go"), "descriptors", directory.toString());
        CLIENTS.forEach(client -> runClient(client, "write"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @FieldSource("CLIENTS")
    void clientReadsWhatAllClientsWrote(String client) {
        List<String> expected = new ArrayList<>(List.of("shop.Order.Line tea"));
        for (String format : FORMATS) {
            orderIds()
                    .forEach(id ->
                            expected.add(format + " " + id + " -5 EUR b " + (id.contains("v2") ? "[gift]" : "[]")));
        }

        assertThat(runClient(client, "read")).containsExactlyInAnyOrderElementsOf(expected);
    }

    /// Go sends Protobuf as text, and the others as descriptors.
    @Test
    void allClientsRegisterTheSameVersions() {
        RegistryHttp registry = RegistryHttp.at(node.httpAddress());

        for (String format : FORMATS) {
            assertThat(registry.get("/subjects/" + format + "-value/versions").ok())
                    .as(format)
                    .hasToString("[1,2]");
        }
        for (String reference : List.of("money.avsc", "money.json", "shop%2Fmoney.proto")) {
            assertThat(registry.get("/subjects/" + reference + "/versions").ok())
                    .as(reference)
                    .hasToString("[1]");
        }
    }

    /// The lines are nested after a map, which Python and Go count in the message indexes and JavaScript does not.
    @Test
    void commandLineDecodesWhatAllClientsWrote() {
        List<String> arguments = new ArrayList<>(List.of("consume", "-b", node.bootstrap(), "-e", "-f", "%t %s\\n"));
        arguments.addAll(TOPICS);

        List<String> printed = run(NodeProcess.chronik(), arguments.toArray(String[]::new));

        for (String format : FORMATS) {
            assertThat(printed)
                    .filteredOn(line -> line.startsWith(format + " "))
                    .zipSatisfy(orderIds(), (line, id) -> assertThat(line).contains('"' + id + '"', "\"cents\":-5"));
        }
        CLIENTS.forEach(client -> assertThat(printed).contains("lines-" + client + " {\"product_name\":\"tea\"}"));
    }

    private static List<String> orderIds() {
        return CLIENTS.stream()
                .flatMap(client -> Stream.of("v1-prefix", "v1-header", "v2-prefix", "v2-header")
                        .map(variant -> client + "-" + variant))
                .toList();
    }

    private static List<String> runClient(String client, String command) {
        return run(program(client), command, node.bootstrap(), "http://" + node.httpAddress(), directory.toString());
    }

    private static List<String> program(String client) {
        return switch (client) {
            case "python" -> OtherClients.python("orders.py");
            case "js" ->
                List.of("node", OtherClients.SCRIPTS.resolve("js/orders.js").toString());
            default -> List.of(OtherClients.CACHE.resolve("go/orders").toString());
        };
    }

    private static List<String> run(List<String> program, String... arguments) {
        List<String> command =
                Stream.concat(program.stream(), Stream.of(arguments)).toList();
        return Command.run(Deadline.get(), ENVIRONMENT, "", command)
                .expectSuccess()
                .out()
                .lines()
                .toList();
    }
}
