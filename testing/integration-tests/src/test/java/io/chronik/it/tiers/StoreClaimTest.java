package io.chronik.it.tiers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two clusters on one directory store.
@Tag("node")
class StoreClaimTest {

    @TempDir
    private Path directory;

    @Test
    void secondClusterDeletesTheFirstOnesObjectsOnlyAfterItHasClaimedTheStore() throws IOException {
        try (NodeProcess first = node("first").start();
                NodeProcess second = node("second")) {
            // Given: segments of the first cluster, and the pin of a third
            chronik(first, "topic create orders --config remote.storage.enable=true --config segment.bytes=1048576")
                    .expectSuccess();
            try (var producer = Clients.byteProducer(first)) {
                for (int i = 0; i < 3; i++)
                    Clients.get(producer.send(new ProducerRecord<>("orders", new byte[600_000])));
            }
            await().ignoreExceptions().until(() -> segments() >= 2);
            second.start();
            awaitLine(second, "belongs to another cluster");
            Files.write(Files.createDirectories(directory.resolve("store/pins")).resolve("gone"), new byte[30]);
            assertThat(chronik(second, "storage pins").expectSuccess().out()).containsPattern("gone +2");
            assertThat(chronik(second, "storage pins --remove gone").err()).contains("belongs to another cluster");
            Command.Result warned = chronik(second, "storage claim");
            assertThat(warned.exitCode()).isEqualTo(1);
            assertThat(warned.err()).contains("belongs to the cluster", "deletes every segment", "--force");

            // When
            chronik(second, "storage claim --force").expectSuccess();

            // Then: the unreadable pin protects everything until it is removed
            awaitLine(first, "belongs to another cluster");
            awaitLine(second, "Cannot read pins/gone");
            assertThat(second.logLines()).anyMatch(line -> line.contains("object store claimed"));
            assertThat(segments()).isGreaterThanOrEqualTo(2);
            assertThat(chronik(second, "storage pins --remove other").err())
                    .contains("has no pin of the cluster other");
            assertThat(chronik(second, "storage pins --remove gone")
                            .expectSuccess()
                            .out())
                    .doesNotContain("gone");
            await().ignoreExceptions().until(() -> segments() == 0);
        }
    }

    @Test
    void nodeWithoutAStoreSaysWhatToSet() {
        assertThat(chronik(Nodes.shared(), "storage claim --force").err()).contains("Set chronik.storage.url");
    }

    private NodeProcess node(String name) throws IOException {
        return Nodes.quick(NodeProcess.in(Files.createDirectories(directory.resolve(name))))
                .set(
                        "chronik.storage.url",
                        Files.createDirectories(directory.resolve("store"))
                                .toUri()
                                .toString())
                .set("chronik.backup.retention.ms", "0")
                .set("chronik.storage.cleanup.interval.ms", "1000");
    }

    private long segments() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
            return files.filter(file -> file.toString().endsWith(".segment")).count();
        }
    }

    private static void awaitLine(NodeProcess node, String text) {
        await(text).until(() -> node.logLines().stream().anyMatch(line -> line.contains(text)));
    }

    private static Command.Result chronik(Node node, String line) {
        return Cli.run(node, line.split(" "));
    }
}
