package io.chronik.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.HostPort;
import io.chronik.log.FileLogStore;
import io.chronik.log.LogStore;
import io.chronik.log.PartitionLog;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.FileDisk;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.directory.FenceMarker;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.NodeProperties;
import io.chronik.quorum.directory.StoredMetadata;
import io.chronik.server.recovery.LiveNodes.Found;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Recovers real data directories. No node runs, and only a socket of the test itself is probed.
class ClusterRecoveryTest {
    /// These clusters have no internal topics.
    private static final InternalFormats FORMATS = new InternalFormats(
            new NoOffsets(),
            (_, _) -> {
                throw new UnsupportedOperationException();
            },
            (_, _, _) -> List.of());

    private static final HostPort NOT_PROBED = new HostPort("node.invalid", 9093);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path root;

    private StoppedCluster cluster(String id, int voterCount) {
        return new StoppedCluster(root, id, voterCount, NOT_PROBED);
    }

    private static ClusterRecovery prepare(boolean probes, Path... directories) {
        return ClusterRecovery.prepare(
                new ClusterRecovery.Request(List.of(directories), false, probes, true, 5, 1_000),
                FORMATS,
                (_, image) -> new StoreSurvey.Result(image, List.of()));
    }

    private static void recover(Path... directories) throws IOException {
        try (ClusterRecovery recovery = prepare(false, directories)) {
            recovery.apply(() -> {});
        }
    }

    private void assertRejected(String message, Path... directories) throws IOException {
        Map<Path, ByteBuffer> before = contents();
        assertThatThrownBy(() -> recover(directories))
                .isInstanceOf(RecoveryRejected.class)
                .hasMessageContaining(message);
        assertThat(contents()).isEqualTo(before);
    }

    private Map<Path, ByteBuffer> contents() throws IOException {
        Map<Path, ByteBuffer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList())
                contents.put(file, ByteBuffer.wrap(Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file)));
        }
        return contents;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    @Tag("slow")
    void aRecoveryOfTwoOfFiveThatIsInterruptedAfterAnyStepCompletesWhenItIsRepeated(int steps) throws IOException {
        // Given
        Path behind = cluster("c", 5).node(1, 3);
        Path ahead = cluster("c", 5).node(4, 5);
        AtomicInteger done = new AtomicInteger();
        try (ClusterRecovery first = prepare(false, behind, ahead)) {
            assertThatThrownBy(() -> first.apply(() -> {
                        if (done.incrementAndGet() == steps) throw new IllegalStateException("killed");
                    }))
                    .hasMessage("killed");
        }
        Path pending = steps == 1 ? behind : ahead;
        assertThatThrownBy(() -> NodeProperties.read(pending, steps == 1 ? 1 : 4))
                .hasMessageContaining("has not completed");
        assertRejected("exactly the nodes [1, 4]", pending);

        // When
        recover(ahead, behind);

        // Then
        QuorumId quorum =
                new MetadataDirectory(behind).identity(1).orElseThrow().quorum();
        assertThat(new MetadataDirectory(ahead).identity(4).orElseThrow().quorum())
                .isEqualTo(quorum);
        assertThat(quorum.generation()).isEqualTo(1);
        StoredMetadata metadata = StoredMetadata.read(new MetadataDirectory(ahead).log());
        assertThat(StoredMetadata.read(new MetadataDirectory(behind).log()).image())
                .isEqualTo(metadata.image());
        assertThat(metadata.voters()).hasSize(1);
        assertThat(metadata.image()
                        .partition(StoppedCluster.ORDERS)
                        .orElseThrow()
                        .isr())
                .containsExactly(4);
        Path backup = ahead.resolve("before-recovery-1-" + quorum.recoveryId());
        assertThat(StoredMetadata.read(new MetadataDirectory(backup).log()).image())
                .isEqualTo(cluster("c", 5).metadata().image());
        try (LogStore store = FileLogStore.open(new FileDisk(), ahead, LogStoreOptions.defaults(), _ -> {});
                PartitionLog log = store.openOrCreate(StoppedCluster.ORDERS, LogSettings.defaults(), 0)) {
            assertThat(log.view().endOffset())
                    .as("five records, the open one, and one marker")
                    .isEqualTo(7);
            assertThat(log.view().aborted(0, 7)).hasSize(1);
        }
    }

    @Test
    void aLogThatStillHasTheFormerIdOfItsTopicIsRecovered() throws IOException {
        // Given
        Path node = cluster("c", 3).node(1, 3);
        var renamed = new TopicIdPartition(new Uuid(6, 6), 0, "renamed");
        Uuid formerId = StoppedCluster.ORDERS.topicId();
        StoredMetadata stored = cluster("c", 3).metadata();
        ClusterImage image = stored.image()
                .apply(new TrashCommand.TrashTopic(formerId, 0))
                .apply(new TrashCommand.RestoreTopic(formerId, renamed.topicId(), renamed.topic(), new TreeMap<>()));
        new StoredMetadata(image.at(100), 1, stored.voters(), stored.listener(), 0)
                .write(new MetadataDirectory(node).log());

        // When
        recover(node);

        // Then
        try (LogStore store = FileLogStore.open(new FileDisk(), node, LogStoreOptions.defaults(), _ -> {});
                PartitionLog log = store.openOrCreate(renamed, LogSettings.defaults(), 0)) {
            assertThat(log.view().aborted(0, 5)).as("the open transaction").hasSize(1);
        }
    }

    @Test
    void aSecondRunIsRejectedOnAnyOfTheDirectories() throws IOException {
        Path one = cluster("c", 5).node(1, 3);
        Path other = cluster("c", 5).node(4, 3);
        recover(one, other);

        assertRejected("was already recovered", one, other);
        assertRejected("was already recovered", one);
        assertRejected("was already recovered", other);
        assertRejected("cannot be merged", one, cluster("c", 5).node(2, 3));
    }

    @Test
    void theWrongDirectoriesAreRejected() throws IOException {
        Path node = cluster("c", 3).node(1, 1);
        Path kafka = Files.createDirectory(root.resolve("kafka"));
        Files.createFile(kafka.resolve("meta.properties"));

        assertRejected("does not exist", root.resolve("missing"));
        assertRejected("is not a directory", node.resolve("node.properties"));
        assertRejected("is empty", Files.createDirectory(root.resolve("empty")));
        assertRejected("belongs to Apache Kafka", kafka);
        assertRejected("such as " + node, root);
        assertRejected("belong to different clusters", node, cluster("other", 3).node(2, 1));
        assertRejected(
                "both belong to node 1", node, new StoppedCluster(root.resolve("copy"), "c", 3, NOT_PROBED).node(1, 1));
        assertRejected(
                "node 1 is the cluster's only voter", cluster("single", 1).node(1, 1));
        assertRejected("are a majority of the voters", node, cluster("c", 3).node(2, 1));
        var _ = FenceMarker.write(node, NOT_PROBED);
        assertRejected("is fenced", node);
    }

    @Test
    void corruptMetadataIsReported() throws IOException {
        // Given
        Path node = cluster("c", 3).node(1, 1);
        Path log = new MetadataDirectory(node).log();
        Path snapshot = log.resolve(new FileDisk().list(log).getFirst());
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.delete(snapshot); // It is read-only.
        Files.write(snapshot, bytes);

        // Then
        assertRejected("so nothing was changed", node);
    }

    @Test
    void aProcessThatDoesNotIdentifyItselfAtALostNodesAddressStopsTheRecovery() throws IOException {
        try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            // Given a process that closes every connection
            Thread.ofVirtual().start(() -> {
                try {
                    while (true) proxy.accept().close();
                } catch (IOException _) {
                    // The test is over.
                }
            });
            HostPort address = new HostPort(proxy.getInetAddress().getHostAddress(), proxy.getLocalPort());
            Path node = new StoppedCluster(root, "c", 3, address).node(1, 1);

            // Then
            assertThatThrownBy(() -> prepare(true, node)).hasMessageContaining("does not identify itself");
        }
    }

    @Test
    void onlyARunningNodeWithDataOfThisClusterStopsTheRecovery() throws IOException {
        // Given
        SurvivorDirectory survivor = SurvivorDirectory.inspect(cluster("c", 5).node(1, 1));
        Consumer<List<Found>> check =
                found -> SurvivorChecks.checkStopped(List.of(survivor), survivor.metadata(), found);
        QuorumId own = QuorumId.original("c");

        // Then
        check.accept(List.of(
                running(2, own, new Uuid(9, 9)), running(3, QuorumId.original("other"), StoppedCluster.disk(3))));
        Found second = running(2, own, StoppedCluster.disk(2));
        assertThatThrownBy(() -> check.accept(List.of(second))).hasMessageContaining("Stop every surviving node");
        assertThatThrownBy(() -> check.accept(List.of(second, running(3, own, StoppedCluster.disk(3)))))
                .hasMessageContaining("No majority is lost");
        assertThatThrownBy(() -> check.accept(List.of(running(2, own.recovered(new Uuid(1, 1)), new Uuid(9, 9)))))
                .hasMessageContaining("was already recovered, and runs at");
    }

    private static Found running(int id, QuorumId quorum, Uuid directoryId) {
        return new Found.Member(new NodeAddress(id, NOT_PROBED), quorum, Optional.of(directoryId));
    }

    private record NoOffsets() implements InternalFormats.Offsets {
        @Override
        public Optional<InternalFormats.Offsets.Key> key(ByteBuffer key) {
            return Optional.empty();
        }

        @Override
        public InternalFormats.Offsets.Commit commit(ByteBuffer value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ByteBuffer withOffset(ByteBuffer value, long offset) {
            throw new UnsupportedOperationException();
        }
    }
}
