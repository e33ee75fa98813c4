package io.chronik.it;

import static io.chronik.it.cluster.ClusterProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import io.chronik.it.node.PseudoTerminal;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `chronik iceberg`, with a directory as the store.
@Tag("node")
class IcebergCommandTest {
    private static final Path DIRECTORY = TempDirs.create("iceberg-command");
    private static final NodeProcess NODE = NodeProcess.in(DIRECTORY.resolve("node"));

    @BeforeAll
    static void start() {
        NODE.set("chronik.storage.url", "file://" + DIRECTORY.resolve("store")).start();
        // Until the node has claimed its store, it cannot tell.
        await("the list of tables")
                .untilAsserted(() -> assertThat(outputOf("iceberg status")).contains("no Iceberg tables"));
    }

    @AfterAll
    static void stop() {
        NODE.close();
        TempDirs.delete(DIRECTORY);
    }

    @Test
    void aPurgeErasesTheRowsThatMeetAllItsConditions() {
        createTable("purged");

        assertThat(outputOf("iceberg purge purged -y --key a --before -1d")).contains("now has 5 rows");
        assertThat(outputOf("iceberg purge purged -y --key o'é")).contains("now has 3 rows");
        assertThat(outputOf("iceberg purge purged -y --before -1d")).contains("now has 2 rows");
        assertThat(outputOf("iceberg purge purged -y --all -o json")).contains("\"rows\":0,");
    }

    @Test
    void aTableOutlivesItsTopicUntilADropIsConfirmed() throws IOException {
        // Given
        createTable("dropped");
        outputOf("topic delete dropped");

        // When
        decline("iceberg drop dropped");
        decline("iceberg purge dropped --all");

        // Then
        awaitStatus("dropped", "disabled +6 ");
        assertThat(outputOf("iceberg status dropped")).contains("stored in file:", "/iceberg/tables/dropped");
        assertThat(run("iceberg drop dropped --yes").expectSuccess().err()).contains("only copy");
        assertThat(outputOf("iceberg status")).doesNotContain("dropped");
    }

    @Test
    void aDropWarnsOnlyIfTheTopicCannotGiveTheRowsBack() {
        // Given
        createTable("complete");
        createTable("trimmed");

        // When
        try (var admin = Clients.admin(NODE)) {
            Clients.get(admin.deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(1)))
                    .all());
        }

        // Then
        assertThat(run("iceberg drop -y complete").expectSuccess().err()).doesNotContain("only copy");
        assertThat(run("iceberg drop -y trimmed").expectSuccess().err()).contains("only copy");
    }

    @Test
    void theCatalogFindsADottedNameWhereverAClientSplitsIt() {
        createTable("shop.public.items");

        for (String path : List.of(
                "chronik/tables/shop.public.items",
                "chronik%1Fshop%1Fpublic/tables/items",
                "chronik.shop.public/tables/items"))
            assertThat(fromCatalog(path)).contains("metadata-location", "/iceberg/tables/shop.public.items/");
        assertThat(fromCatalog("chronik/tables")).contains("\"shop.public.items\"");
        for (String path : List.of("chronik%1Fshop.public.items/tables/snapshots", "shop%1Fpublic/tables/items"))
            assertThat(fromCatalog(path)).contains("404", "NoSuchTableException");
    }

    @Test
    void aTopicThatIsUndeletedUnderAnotherNameGetsItsOwnTable() {
        // Given
        createTable("first");
        outputOf("topic alter first -c chronik.iceberg.table.name=first");
        outputOf("topic delete first");

        // When
        outputOf("topic restore first --as second");

        // Then
        awaitStatus("second", "active +6 ");
        awaitStatus("first", "disabled +6 ");
    }

    @Test
    void anUnknownTableIsAFailureThatNamesIt() {
        for (String verb : List.of("status", "purge -y --all", "drop -y")) {
            Command.Result result = run("iceberg " + verb + " absent");

            assertThat(result.exitCode()).as(verb).isOne();
            assertThat(result.err().lines()).singleElement().asString().contains("absent");
        }
    }

    /// Each of three keys has a new record, and one that is two days old.
    private static void createTable(String topic) {
        outputOf("topic create " + topic + " -c chronik.iceberg.enable=true -c chronik.iceberg.commit.interval.ms=200");
        try (var producer = Clients.producer(NODE)) {
            for (int days : List.of(2, 0)) {
                long timestampMs =
                        System.currentTimeMillis() - Duration.ofDays(days).toMillis();
                for (String key : List.of("a", "b", "o'é"))
                    Clients.get(producer.send(new ProducerRecord<>(topic, 0, timestampMs, key, "{\"n\":1}")));
            }
        }
        awaitStatus(topic, "active +6 ");
    }

    private static void awaitStatus(String table, String pattern) {
        await(table)
                .untilAsserted(
                        () -> assertThat(outputOf("iceberg status " + table)).containsPattern(pattern));
    }

    private static String fromCatalog(String path) {
        return Pages.get(NODE.httpAddress(), "/iceberg/v1/namespaces/" + path).body();
    }

    private static void decline(String line) throws IOException {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of(arguments(line)));
        try (PseudoTerminal terminal = new PseudoTerminal(DIRECTORY, Map.of(), command)) {
            terminal.expect("[y/N]");
            terminal.type("n\r");
            assertThat(terminal.awaitExit()).isOne();
        }
    }

    private static String outputOf(String line) {
        return run(line).expectSuccess().out();
    }

    private static Command.Result run(String line) {
        return Cli.run(arguments(line));
    }

    private static String[] arguments(String line) {
        return (line + " -b " + NODE.bootstrap()).split(" ");
    }
}
