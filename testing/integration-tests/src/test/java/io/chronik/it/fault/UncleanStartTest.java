package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.node.Clients;
import io.chronik.it.node.TempDirs;
import io.chronik.log.batch.BatchHeader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class UncleanStartTest {
    @Test
    void aReplicaThatHasLostRecordsWithoutATraceWaitsForItsPeer(@TempDir Path directory) throws IOException {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory).start()) {
            // Given two replicas, so that the third node makes a majority with either
            cluster.awaitHealthy(3);
            String topic = cluster.createTopic("unclean", 1, 2, Map.of("min.insync.replicas", "2"));
            Produced produced = new Produced(topic, 1).add(cluster, 100);
            List<Integer> replicas = cluster.partition(topic, 0).replicas().stream()
                    .map(Node::id)
                    .toList();
            int bad = replicas.getFirst();
            cluster.suspend();
            cluster.ids().forEach(id -> cluster.node(id).kill());
            TempDirs.delete(cluster.partitionDirectory(bad, topic, 0));
            for (String file : List.of("high-watermarks", "commit-journal"))
                Files.deleteIfExists(cluster.node(bad).dataDir().resolve(file));

            // When
            cluster.start(cluster.others(replicas.getLast()));
            ClusterProcess.await("the replica in doubt")
                    .untilAsserted(() -> assertThat(cluster.partition(topic, 0).lastKnownElr())
                            .map(Node::id)
                            .containsExactly(bad));
            cluster.start();

            // Then
            cluster.awaitInSync(topic);
            produced.add(cluster, 1).assertAllThere(cluster);
        }
    }

    @Test
    void aFlippedFieldThatTheLastBatchsChecksumLeavesOutIsRepaired(@TempDir Path directory) throws IOException {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory).start()) {
            // Given topics that have had a new leader, which has written only to one of them
            cluster.awaitHealthy(3);
            List<String> topics = List.of("raised-epoch", "lowered-epoch", "raised-offset");
            Clients.get(cluster.admin()
                    .createTopics(topics.stream()
                            .map(topic -> new NewTopic(topic, Map.of(0, List.of(2, 1, 3)))
                                    .configs(Map.of("cleanup.policy", "compact")))
                            .toList())
                    .all());
            topics.forEach(cluster::awaitInSync);
            for (int i = 0; i < 2; i++) topics.forEach(topic -> write(cluster, topic));
            cluster.node(2).kill();
            write(cluster, "lowered-epoch");
            cluster.start();
            topics.forEach(cluster::awaitInSync);
            for (int node : cluster.ids()) {
                for (String topic : topics)
                    awaitStoredHighWatermark(cluster, node, topic, topic.equals("lowered-epoch") ? 3 : 2);
            }

            // When
            cluster.suspend();
            cluster.ids().forEach(id -> cluster.node(id).kill());
            Map<String, byte[]> intact = new HashMap<>();
            for (String topic : topics) intact.put(topic, batches(cluster, topic));
            changeLastBatch(
                    segment(cluster, "raised-epoch"),
                    (bytes, at) -> bytes.putInt(at + 12, BatchHeader.leaderEpoch(bytes, at) + 1));
            changeLastBatch(
                    segment(cluster, "lowered-epoch"),
                    (bytes, at) -> bytes.putInt(at + 12, BatchHeader.leaderEpoch(bytes, 0)));
            changeLastBatch(segment(cluster, "raised-offset"), (bytes, at) -> bytes.putLong(at, 65));
            cluster.start();

            // Then
            assertThat(topics).map(topic -> write(cluster, topic)).containsExactly(2L, 3L, 2L);
            topics.forEach(cluster::awaitInSync);
            for (String topic : topics) {
                assertThat(batches(cluster, topic)).startsWith(intact.get(topic));
            }
        }
    }

    private static long write(ClusterProcess cluster, String topic) {
        try (var producer = Produced.producer(cluster)) {
            return Clients.get(producer.send(new ProducerRecord<>(topic, "key", "value")))
                    .offset();
        }
    }

    private static void awaitStoredHighWatermark(ClusterProcess cluster, int node, String topic, long offset) {
        String line = cluster.describe(topic).topicId() + "-0 " + offset;
        ClusterProcess.await("the stored high watermark")
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(cluster.node(node).dataDir().resolve("high-watermarks"))
                        .content()
                        .contains(line));
    }

    /// As if the crash had come before the log's first checkpoint.
    private static void changeLastBatch(Path segment, ObjIntConsumer<ByteBuffer> change) throws IOException {
        for (String name : List.of("recovery-point-checkpoint", "leader-epoch-checkpoint", "producers.snapshot"))
            Files.deleteIfExists(segment.resolveSibling(name));
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
        int at = 0;
        while (at + BatchHeader.sizeBytes(bytes, at) < bytes.limit()) at += (int) BatchHeader.sizeBytes(bytes, at);
        change.accept(bytes, at);
        Files.write(segment, bytes.array());
    }

    private static byte[] batches(ClusterProcess cluster, String topic) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.list(cluster.partitionDirectory(1, topic, 0))) {
            for (Path file : files.sorted().toList()) if (file.toString().endsWith(".log")) Files.copy(file, all);
        }
        return all.toByteArray();
    }

    private static Path segment(ClusterProcess cluster, String topic) {
        return cluster.partitionDirectory(1, topic, 0).resolve("00000000000000000000.log");
    }
}
