package io.chronik.it.absence;

import static io.chronik.it.absence.Topics.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import io.chronik.it.node.FileTrees;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// The times of `docs/operations/compaction.md`, with one of three replicas away for good.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ErasedKeysTest {
    private static final List<Integer> LEFT = List.of(1, 2);
    private static final long RETENTION_MS = 1_000;
    private static final Map<String, String> CONFIGS = Map.of(
            "cleanup.policy", "compact",
            "delete.retention.ms", Long.toString(RETENTION_MS),
            "max.compaction.lag.ms", "300");
    private static final int LIVE_KEYS = 100;
    private static final int VALUE_BYTES = 1_000;
    private static final int RECORDS_PER_ROUND = 2_000;
    private static final int MIN_ROUNDS = 10;
    /// Far less than a round, so that a replica is below it only after it has compacted that round.
    private static final long BOUND_BYTES = 5 * LIVE_KEYS * VALUE_BYTES;

    private final ClusterProcess cluster = ClusterProcess.of(3, TempDirs.create("chronik-it-erasure"));
    private String busy = "";
    private String idle = "";

    @BeforeAll
    void loseANode() {
        cluster.start().awaitHealthy(3);
        busy = cluster.createTopic("busy", 1, 3, CONFIGS);
        idle = cluster.createTopic("idle", 1, 3, CONFIGS);
        try (var producer = Clients.producer(cluster)) {
            for (String topic : List.of(busy, idle))
                Clients.get(producer.send(new ProducerRecord<>(topic, "first", "")));
        }
        cluster.node(3).kill();
    }

    @AfterAll
    void stop() {
        cluster.close();
        cluster.delete();
    }

    @Test
    void overwritesDoNotFillTheDisksAndAnErasedKeyLeavesThemAfterSevenRetentionPeriods() {
        try (var producer = Clients.producer(cluster)) {
            // Given
            String key = "ann@example.org";
            Clients.get(producer.send(new ProducerRecord<>(busy, key, "Ann's address")));
            Clients.get(producer.send(new ProducerRecord<>(busy, key, null)));
            overwriteAndAwaitCompaction(producer);
            long compactedMs = System.currentTimeMillis();
            for (int node : LEFT)
                assertThat(entries(node, key)).map(Replica.Entry::kind).doesNotContain(Replica.Kind.VALUE);

            // When
            int rounds = 1;
            for (; rounds < MIN_ROUNDS || System.currentTimeMillis() < compactedMs + PATIENCE * RETENTION_MS; rounds++)
                overwriteAndAwaitCompaction(producer);
            overwriteAndAwaitCompaction(producer);

            // Then the first compaction after that time has removed it
            for (int node : LEFT) assertThat(entries(node, key)).isEmpty();
            awaitErased(key, "Ann's address");
            assertThat(Topics.table(cluster, busy)).hasSize(LIVE_KEYS + 1);
            System.out.printf(
                    "cluster: %d MB of overwrites left %d kB; the key was gone %d ms after its compaction%n",
                    (rounds + 1L) * RECORDS_PER_ROUND * VALUE_BYTES / 1_000_000,
                    sizeBytes(1) / 1_000,
                    System.currentTimeMillis() - compactedMs);
        }
    }

    @Test
    void anErasedKeyLeavesTheDisksEvenIfNothingElseIsWritten() {
        // Given small writes, which go through the commit journal
        String key = "bob@example.org";
        try (var producer = Clients.producer(cluster, "linger.ms", 0)) {
            ClusterProcess.await("the key in the journals").until(() -> {
                for (int i = 0; i < 200; i++)
                    Clients.get(producer.send(new ProducerRecord<>(idle, key, "Bob's address")));
                return LEFT.stream()
                        .allMatch(node ->
                                filesWith(node, key).stream().anyMatch(file -> file.endsWith("commit-journal")));
            });

            // When
            Clients.get(producer.send(new ProducerRecord<>(idle, key, null)));
        }
        long erasedMs = System.currentTimeMillis();

        // Then
        ClusterProcess.await("the removal of the tombstone")
                .until(() -> LEFT.stream()
                        .allMatch(node -> Replica.read(cluster, node, new TopicPartition(idle, 0))
                                .withKey(key)
                                .isEmpty()));
        awaitErased(key, "Bob's address");
        System.out.printf("cluster: an idle topic's key was gone after %d ms%n", System.currentTimeMillis() - erasedMs);
    }

    private void overwriteAndAwaitCompaction(KafkaProducer<String, String> producer) {
        String value = "x".repeat(VALUE_BYTES);
        for (int i = 1; i < RECORDS_PER_ROUND; i++) {
            var _ = producer.send(new ProducerRecord<>(busy, "key-" + i % LIVE_KEYS, value));
        }
        long lastOffset = Clients.get(producer.send(new ProducerRecord<>(busy, "key-0", value)))
                .offset();
        for (int node : LEFT) {
            ClusterProcess.await("a small replica on node " + node).untilAsserted(() -> {
                Replica replica = Replica.read(cluster, node, new TopicPartition(busy, 0));
                assertThat(replica.endOffset()).isGreaterThan(lastOffset);
                assertThat(replica.entries().size()).isLessThan((int) (BOUND_BYTES / VALUE_BYTES));
                assertThat(sizeBytes(node)).isLessThan(BOUND_BYTES);
            });
        }
    }

    /// Replaced files are deleted in the background.
    private void awaitErased(String... texts) {
        for (int node : LEFT)
            for (String text : texts)
                ClusterProcess.await("the erasure of " + text)
                        .untilAsserted(() -> assertThat(filesWith(node, text)).isEmpty());
    }

    private List<Path> filesWith(int node, String text) {
        return FileTrees.containing(cluster.node(node).dataDir(), text);
    }

    private List<Replica.Entry> entries(int node, String key) {
        return Replica.read(cluster, node, new TopicPartition(busy, 0)).withKey(key);
    }

    private long sizeBytes(int node) {
        return FileTrees.sizeBytes(cluster.partitionDirectory(node, busy, 0));
    }
}
