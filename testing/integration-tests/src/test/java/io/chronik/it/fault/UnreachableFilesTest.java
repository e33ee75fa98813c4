package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import io.chronik.it.wire.RawKafka;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A file that the node cannot reach is not taken for a deleted one.
@Tag("fault")
@Tag("safety")
class UnreachableFilesTest {

    @ParameterizedTest
    @CsvSource({"false, Permission denied", "true, symbolic link"})
    void theJournalKeepsTheRecordsOfAPartitionUntilItCanBeReached(
            boolean isLinked, String cause, @TempDir Path directory) throws IOException {
        OwnDisk disk = OwnDisk.mount(directory, "ext4", 2048);
        assumeTrue(disk.isMounted(), "needs root");
        try (disk;
                NodeProcess node = nodeOn(disk, directory)) {
            // Given records that only the commit journal has
            node.set("chronik.commit.route", "journal").start();
            String topic;
            try (RawKafka kafka = new RawKafka(node.port())) {
                topic = kafka.createTopic("journaled", 1, Map.of()).name();
            }
            List<String> written = writeUntilJournaled(node, topic);
            disk.cutPower();
            node.kill();
            disk.mountAgain();
            Path partition = onlyPartition(node);

            // When
            Path aside = disk.root().resolve("aside");
            Path volume = disk.root().resolve("volume");
            if (isLinked) {
                Files.move(partition, aside);
                Files.createSymbolicLink(partition, volume);
            } else Files.setPosixFilePermissions(partition, Set.of());
            boolean hasStarted = Clients.get(node.launch());
            String lastLine = node.logLines().getLast();
            node.kill();
            if (isLinked) Files.move(aside, volume);
            else Files.setPosixFilePermissions(partition, PosixFilePermissions.fromString("rwx------"));
            node.start();

            // Then
            List<String> read = new ArrayList<>();
            try (var consumer = Clients.byteConsumer(node)) {
                Clients.readAll(
                        consumer, topic, record -> read.add(new String(record.value(), StandardCharsets.UTF_8)));
            }
            assertThat(read).hasSameSizeAs(written).isEqualTo(written);
            assertThat(hasStarted).isFalse();
            assertThat(lastLine).contains(partition.toString(), cause);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void aStartOnAFailedFileSystemNamesTheError(String kind, @TempDir Path directory) throws IOException {
        OwnDisk disk = OwnDisk.mount(directory, kind, 400);
        assumeTrue(disk.isMounted(), "needs root and " + kind);
        try (disk;
                NodeProcess node = nodeOn(disk, directory)) {
            disk.cutPower();

            assertThatThrownBy(node::start)
                    .hasMessageContaining("Input/output error")
                    .hasMessageNotContaining("choose another");
        }
    }

    @Test
    void metadataWithoutPermissionIsNotReplaced(@TempDir Path directory) throws IOException {
        try (NodeProcess node = nodeOfAUser(directory).start()) {
            node.terminate();
            for (String suffix : List.of(".checkpoint", ".log")) {
                Path file;
                try (Stream<Path> all = Files.walk(node.dataDir().resolve("metadata"))) {
                    file = all.filter(path -> path.getFileName().toString().matches("[0-9-]+" + suffix))
                            .findAny()
                            .orElseThrow();
                }
                Files.setPosixFilePermissions(file, Set.of());

                assertThatThrownBy(node::start).hasMessageEndingWith(file + ": Permission denied");

                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
            node.start();
        }
    }

    @Test
    void anUnreadableTopicInTheTrashLeavesTheOthersUsable(@TempDir Path directory) throws IOException {
        try (NodeProcess node = nodeOfAUser(directory).start()) {
            // Given
            topic(node, "create", "closed").expectSuccess();
            try (var producer = Clients.byteProducer(node)) {
                Clients.get(producer.send(new ProducerRecord<>("closed", 0, null, new byte[1])));
            }
            Path partition = onlyPartition(node);
            topic(node, "create", "other").expectSuccess();
            topic(node, "delete", "closed", "other").expectSuccess();
            node.terminate();

            // When
            Files.setPosixFilePermissions(partition, Set.of());
            node.start();

            // Then
            assertThat(topic(node, "trash").expectSuccess().out()).contains("closed", "other");
            assertThat(node.hasLogged("cannot read a partition in the trash")).isTrue();
            assertThat(topic(node, "restore", "closed").err()).contains(partition + ": Permission denied");
            Files.setPosixFilePermissions(partition, PosixFilePermissions.fromString("rwx------"));
            topic(node, "restore", "closed").expectSuccess();
        }
    }

    /// The first commits bypass the journal, which is created in the background.
    private static List<String> writeUntilJournaled(NodeProcess node, String topic) {
        List<String> written = new ArrayList<>();
        try (var producer = Clients.byteProducer(node, "acks", "all", "linger.ms", 0)) {
            Awaitility.await("a journaled commit")
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .until(() -> {
                        for (int i = 0; i < 100; i++) {
                            written.add(Integer.toString(written.size()));
                            byte[] value = written.getLast().getBytes(StandardCharsets.UTF_8);
                            Clients.get(producer.send(new ProducerRecord<>(topic, value)));
                        }
                        return Pages.get(node.httpAddress(), "/metrics")
                                .body()
                                .lines()
                                .anyMatch(line ->
                                        line.matches("chronik_group_commits_total\\{route=\"journal\"} [1-9].*"));
                    });
        }
        return written;
    }

    private static Command.Result topic(NodeProcess node, String... arguments) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.add("topic");
        command.addAll(List.of(arguments));
        command.addAll(List.of("-b", node.bootstrap()));
        return Command.run(Deadline.get(), command);
    }

    private static Path onlyPartition(NodeProcess node) throws IOException {
        try (Stream<Path> all = Files.list(node.dataDir().resolve("partitions"))) {
            return all.findAny().orElseThrow();
        }
    }

    /// File modes apply to it even under root.
    private static NodeProcess nodeOfAUser(Path directory) {
        NodeProcess node = Nodes.quick(NodeProcess.in(directory));
        assumeTrue(node.isChronik());
        boolean isRoot = "root".equals(System.getProperty("user.name"));
        return isRoot ? node.inside(List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search")) : node;
    }

    private static NodeProcess nodeOn(OwnDisk disk, Path directory) throws IOException {
        NodeProcess node = nodeOfAUser(Files.createDirectory(directory.resolve("node")));
        Files.createSymbolicLink(
                node.dataDir(), Files.createDirectory(disk.root().resolve("data")));
        return node;
    }
}
