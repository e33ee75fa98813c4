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

/// A file that the node cannot reach is not taken for a deleted one, and one on another file system is synced there.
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
            String topic = createTopic(node);
            List<String> written = writeUntilRouted(node, topic, "journal");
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
            assertThat(read(node, topic)).hasSameSizeAs(written).isEqualTo(written);
            assertThat(hasStarted).isFalse();
            assertThat(lastLine).contains(partition.toString(), cause);
        }
    }

    @ParameterizedTest
    @CsvSource({"syncfs, false, syncfs", "syncfs, true, segments", "journal, false, journal", "journal, true, journal"})
    void partitionsOnAnotherFileSystemSurviveItsPowerCut(
            String route, boolean isOnePartition, String takenRoute, @TempDir Path directory) throws IOException {
        OwnDisk disk = OwnDisk.mount(directory, "ext4", 2048);
        assumeTrue(disk.isMounted(), "needs root");
        try (disk;
                NodeProcess node = nodeOfAUser(Files.createDirectory(directory.resolve("node")))) {
            // Given
            String topic = createTopic(node.start());
            List<String> written = writeUntilRouted(node, topic, "segments");
            node.terminate();
            moveAndLink(isOnePartition ? onlyPartition(node) : node.dataDir().resolve("partitions"), disk.root());
            node.set("chronik.commit.route", route).start();
            written.addAll(writeUntilRouted(node, topic, takenRoute));

            // When the power fails after a start has replayed the journal
            if (route.equals("journal")) {
                node.kill();
                node.start();
            }
            disk.cutPower();
            node.kill();
            disk.mountAgain();
            node.start();

            // Then
            assertThat(read(node, topic)).hasSameSizeAs(written).isEqualTo(written);
        }
    }

    @Test
    void aStartWithoutTheVolumeOfThePartitionsFails(@TempDir Path directory) throws IOException {
        OwnDisk disk = OwnDisk.mount(directory, "ext4", 2048);
        assumeTrue(disk.isMounted(), "needs root");
        try (disk;
                NodeProcess node = nodeOfAUser(Files.createDirectory(directory.resolve("node")))) {
            // Given records that only the commit journal has
            Path partitions = Files.createDirectories(node.dataDir()).resolve("partitions");
            Files.createSymbolicLink(partitions, disk.root());
            String topic =
                    createTopic(node.set("chronik.commit.route", "journal").start());
            List<String> written = writeUntilRouted(node, topic, "journal");
            disk.cutPower();
            node.kill();

            // When
            disk.unmount();
            assertThatThrownBy(node::start).hasMessageContaining("the volume of " + partitions + " is not mounted");
            disk.mountImage();
            node.start();

            // Then
            assertThat(read(node, topic)).hasSameSizeAs(written).isEqualTo(written);
            assertThat(node.hasLogged("the partitions are on another file system"))
                    .isTrue();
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
            assertThat(topic(node, "restore", "closed").err()).contains(partition + ": Permission denied", "--force");
            Files.setPosixFilePermissions(partition, PosixFilePermissions.fromString("rwx------"));
            topic(node, "restore", "closed").expectSuccess();
        }
    }

    private static String createTopic(NodeProcess node) {
        try (RawKafka kafka = new RawKafka(node.port())) {
            return kafka.createTopic("written", 1, Map.of()).name();
        }
    }

    private static List<String> read(NodeProcess node, String topic) {
        List<String> read = new ArrayList<>();
        try (var consumer = Clients.byteConsumer(node)) {
            Clients.readAll(consumer, topic, record -> read.add(new String(record.value(), StandardCharsets.UTF_8)));
        }
        return read;
    }

    private static void moveAndLink(Path folder, Path volume) throws IOException {
        Path target = volume.resolve("moved");
        Command.run(Deadline.get(), List.of("mv", folder.toString(), target.toString()))
                .expectSuccess();
        Command.run(Deadline.get(), List.of("sync", "--file-system", target.toString()))
                .expectSuccess();
        Files.createSymbolicLink(folder, target);
    }

    /// The first commits bypass the journal, which is created in the background.
    private static List<String> writeUntilRouted(NodeProcess node, String topic, String route) {
        List<String> written = new ArrayList<>();
        try (var producer = Clients.byteProducer(node, "acks", "all", "linger.ms", 0)) {
            Awaitility.await("a commit by the route " + route)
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
                                        line.matches("chronik_group_commits_total\\{route=\"" + route + "\"} [1-9].*"));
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
