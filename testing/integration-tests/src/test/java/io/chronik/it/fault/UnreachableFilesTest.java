package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A file that the node cannot reach is not taken for a deleted one.
@Tag("fault")
@Tag("safety")
class UnreachableFilesTest {
    /// Makes file modes apply to root.
    private static final List<String> AS_A_USER = List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search");

    @ParameterizedTest
    @CsvSource({"false, Permission denied", "true, symbolic link"})
    void theJournalKeepsTheRecordsOfAPartitionUntilItCanBeReached(
            boolean isLinked, String cause, @TempDir Path directory) throws IOException {
        OwnDisk disk = OwnDisk.mount(directory, "ext4", 2048);
        assumeTrue(disk.isMounted(), "needs root");
        try (disk;
                NodeProcess node = nodeOn(disk, directory)) {
            // Given records that only the commit journal has
            node.set("chronik.commit.route", "journal").inside(AS_A_USER).start();
            String topic;
            try (RawKafka kafka = new RawKafka(node.port())) {
                topic = kafka.createTopic("journaled", 1, Map.of()).name();
            }
            List<String> written =
                    IntStream.range(0, 300).mapToObj(Integer::toString).toList();
            try (var producer = Clients.byteProducer(node, "acks", "all", "linger.ms", 0)) {
                for (String value : written)
                    Clients.get(producer.send(new ProducerRecord<>(topic, value.getBytes(StandardCharsets.UTF_8))));
            }
            disk.cutPower();
            node.kill();
            disk.mountAgain();
            Path partition;
            try (Stream<Path> all = Files.list(node.dataDir().resolve("partitions"))) {
                partition = all.findAny().orElseThrow();
            }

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

    private static NodeProcess nodeOn(OwnDisk disk, Path directory) throws IOException {
        NodeProcess node = Nodes.quick(NodeProcess.in(Files.createDirectory(directory.resolve("node"))));
        assumeTrue(node.isChronik());
        Files.createSymbolicLink(
                node.dataDir(), Files.createDirectory(disk.root().resolve("data")));
        return node;
    }
}
