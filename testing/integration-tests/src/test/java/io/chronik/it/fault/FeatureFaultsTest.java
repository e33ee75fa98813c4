package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Ports;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes whose installation lacks jars, and nodes that leave children behind.
@Tag("fault")
class FeatureFaultsTest {

    @TempDir
    Path directory;

    @Test
    void aNodeWithBrokenFeaturesServesRecordsAndNamesTheCauses() throws Exception {
        String postgres = "127.0.0.1:" + Ports.free(1);
        try (NodeProcess node =
                without("duckdb|lucene-core|chronik-(console|telemetry)|/(console|telemetry)/target/")) {
            node.set("chronik.sql.postgres.listener", postgres).start();
            createTopic(node);
            assertThat(produce(node)).isZero();

            assertThat(chronik(node, "sql", "select 1")).contains("DuckDB");
            assertThat(chronik(node, "search", "t", "tea")).contains("search has failed", "org.apache.lucene");
            try (var connection = DriverManager.getConnection("jdbc:postgresql://" + postgres + "/chronik?user=ann");
                    var statement = connection.createStatement()) {
                assertThatThrownBy(() -> statement.execute("select * from t")).hasMessageContaining("DuckDB");
            }
            assertThat(chronik(node, "client", "list")).contains("TelemetryFeature");
            assertThat(Pages.get(node.httpAddress(), "/v1/overview").body()).contains("ConsoleFeature");
            assertThat(chronik(node, "health")).contains("DuckDB", "org.apache.lucene", "ConsoleFeature");
            assertThat(Pages.get(node.httpAddress(), "/metrics").body())
                    .contains("failed{feature=\"sql\"} 1", "failed{feature=\"telemetry\"} 1");

            assertThat(node.terminate()).isZero();
            node.start();
            assertThat(produce(node)).isOne();
            assertThat(node.terminate()).isZero();
        }
    }

    @Test
    void aNodeWithoutTheJarOfItsPostgresPortServesRecordsAndSaysSo() throws Exception {
        try (NodeProcess node = without("chronik-postgres|/postgres/target/")) {
            node.set("chronik.sql.postgres.listener", "127.0.0.1:" + Ports.free(1))
                    .start();
            createTopic(node);

            assertThat(produce(node)).isZero();
            assertThat(chronik(node, "health")).contains("chronik-postgres is missing");
        }
    }

    @Test
    void anErrorDuringTheStartEndsTheProcessWithAMessage() throws IOException {
        try (NodeProcess node = without("kafka-raft")) {
            var _ = node.launch();

            assertThat(node.awaitExit(Deadline.get())).isOne();
            assertThat(node.tail()).containsPattern("chronik: .*org.apache.kafka.(raft|snapshot)");
        }
    }

    @Test
    void aPostgresPortThatIsInUseFailsTheStart() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                NodeProcess node = NodeProcess.in(directory)) {
            var _ = node.set("chronik.sql.postgres.listener", "127.0.0.1:" + taken.getLocalPort())
                    .launch();

            assertThat(node.awaitExit(Deadline.get())).isOne();
            assertThat(node.tail()).contains("the port is in use");
        }
    }

    @Test
    void aRestartedNodeEndsTheSuspendedChildrenOfItsPredecessor() {
        List<ProcessHandle> children = new ArrayList<>();
        try (NodeProcess node = Nodes.quick(NodeProcess.in(directory))) {
            // Given
            node.start();
            createTopic(node);
            produce(node);
            awaitIndexed(node);
            chronik(node, "sql", "select 1");
            ProcessHandle.of(node.pid()).orElseThrow().children().forEach(children::add);
            for (ProcessHandle child : children)
                Command.run(Deadline.get(), List.of("sh", "-c", "kill -STOP " + child.pid()))
                        .expectSuccess();

            // When
            node.kill();
            node.start();

            // Then. An orphan that nobody collects stays as a zombie, which has no command.
            awaitIndexed(node);
            await().untilAsserted(() -> assertThat(children)
                    .hasSizeGreaterThan(1)
                    .noneMatch(child -> child.info().command().isPresent()));
            assertThat(node.terminate()).isZero();
        } finally {
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /// A node without the entries of the class path in which `pattern` occurs.
    private NodeProcess without(String pattern) throws IOException {
        Pattern omitted = Pattern.compile(pattern + "|test-classes|-tests\\.jar");
        List<String> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.isEmpty() && !omitted.matcher(entry).find())
                entries.add(Path.of(entry).toAbsolutePath().toString());
        }
        Path script = Files.writeString(directory.resolve("chronik"), """
                #!/bin/sh
                exec '%s/bin/java' -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '%s' io.chronik.cli.Chronik "$@"
                """.formatted(
                        System.getProperty("java.home"), String.join(File.pathSeparator, entries)));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return Nodes.quick(NodeProcess.in(directory))
                .set("chronik.search.nice", "0")
                .launcher(script);
    }

    private static void createTopic(NodeProcess node) {
        var configs = Map.of("chronik.sql.parquet.enable", "true", "chronik.search.enable", "true");
        try (Admin admin = Clients.admin(node)) {
            Clients.get(admin.createTopics(List.of(new NewTopic("t", 1, (short) 1).configs(configs)))
                    .all());
        }
    }

    /// Returns the record's offset.
    private static long produce(NodeProcess node) {
        try (var producer = Clients.producer(node)) {
            return Clients.get(producer.send(new ProducerRecord<>("t", "tea"))).offset();
        }
    }

    private static void awaitIndexed(NodeProcess node) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                Pages.get(node.httpAddress(), "/t/_count").body())
                        .contains("\"count\":1"));
    }

    /// Returns all that the command has printed.
    private static String chronik(NodeProcess node, String... arguments) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of(arguments));
        Command.Result result = Command.run(Deadline.get(), Map.of("CHRONIK_BOOTSTRAP", node.bootstrap()), "", command);
        return result.out() + result.err();
    }
}
