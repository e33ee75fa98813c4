package io.chronik.it.absence;

import static io.chronik.it.absence.Topics.DAY_MS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.it.absence.Replica.Entry;
import io.chronik.it.absence.Replica.Kind;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.Leaders;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.TempDirs;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The scrub compares compacted replicas by their keys and the outcomes of their transactions.
@Tag("cluster")
class CompactedScrubTest {
    private static final int WRONG = 3;
    private static final List<Integer> RIGHT = List.of(1, 2);
    private static final Map<String, String> CONFIGS = Map.of(
            "cleanup.policy", "compact",
            "delete.retention.ms", "200",
            "segment.ms", "100",
            "min.cleanable.dirty.ratio", "0");

    private final ClusterProcess cluster = ClusterProcess.of(
            3,
            TempDirs.create("chronik-it-key-scrub"),
            new LoopbackNetwork(),
            // A producer's last marker stays until the producer has expired.
            node -> node.set("log.cleaner.backoff.ms", "200")
                    .set("producer.id.expiration.ms", "1000")
                    .set("log.retention.check.interval.ms", "1000"));

    /// The topics, by what is wrong with one replica.
    private record Damage(
            String keyBack, String keyBackOnLeader, String unended, String abortedValue, String abortedDeletion) {
        List<String> all() {
            return List.of(keyBack, keyBackOnLeader, unended, abortedValue, abortedDeletion);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
        cluster.delete();
    }

    @Test
    void replicasThatAnEarlierReleaseLeftWrongAreCopiedAfreshOrReported() throws IOException {
        // Given
        cluster.start().awaitHealthy(3);
        Damage topics = new Damage(topic("key"), topic("leader"), topic("unended"), topic("value"), topic("deletion"));
        missTombstonesAndMarkers(topics);
        returnUnnoticed(topics);
        Leaders.move(cluster, WRONG, topics.all());
        assertThat(keys(topics.keyBack)).contains("deleted");
        assertThat(keys(topics.keyBackOnLeader)).contains("deleted");
        assertThat(keys(topics.unended)).doesNotContain("filler");
        assertThat(keys(topics.abortedValue)).contains("aborted");
        assertThat(keys(topics.abortedDeletion)).doesNotContain("kept");
        Leaders.move(cluster, 1, List.of(topics.keyBack, topics.unended, topics.abortedDeletion));

        // When
        Command.Result scrub = chronik("scrub start --wait");

        // Then a replica that only lacks a value is reported, and the others are copied
        assertThat(scrub.exitCode()).as("%s", scrub).isOne();
        assertThat(scrub.out().lines().filter(line -> line.contains("replicas differ")))
                .singleElement()
                .asString()
                .contains(topics.abortedDeletion);
        assertThat(chronik("health").out())
                .startsWith("degraded")
                .contains(topics.abortedDeletion + "-0 differ between the replicas");
        assertThat(counts("repairedRanges")).containsExactly(0L, 0L, 4L);
        for (String topic : List.of(topics.keyBack, topics.keyBackOnLeader, topics.unended))
            awaitKeysOnTheWrongNode(topic, "filler", "kept");
        awaitKeysOnTheWrongNode(topics.abortedValue, "committed", "filler", "kept");
        assertThat(cluster.node(WRONG).dataDir().resolve("quarantine").toFile().list())
                .hasSize(4);

        // And a restart does not clear the finding
        cluster.node(1).terminate();
        cluster.start().awaitHealthy(3);
        assertThat(chronik("health").out()).contains(topics.abortedDeletion + "-0 differ between the replicas");

        // When the operator follows the manual
        cluster.node(WRONG).terminate();
        Files.move(
                cluster.partitionDirectory(WRONG, topics.abortedDeletion, 0),
                cluster.directory().resolve("removed"));
        cluster.start().awaitHealthy(3);

        // Then
        awaitKeysOnTheWrongNode(topics.abortedDeletion, "committed", "filler", "kept");
        chronik("scrub start --wait").expectSuccess();
        assertThat(chronik("health").expectSuccess().out()).doesNotContain("differ");
    }

    private void missTombstonesAndMarkers(Damage topics) {
        try (var plain = Clients.producer(cluster);
                var silent = transactional("silent");
                var continuing = transactional("continuing")) {
            for (String topic : topics.all()) send(plain, topic, "kept", "");
            for (String topic : List.of(topics.keyBack, topics.keyBackOnLeader)) send(plain, topic, "deleted", "");
            silent.beginTransaction();
            send(silent, topics.unended, "aborted", "");
            continuing.beginTransaction();
            send(continuing, topics.abortedValue, "aborted", "");
            send(continuing, topics.abortedDeletion, "kept", null);

            cluster.node(WRONG).terminate();
            for (String topic : List.of(topics.keyBack, topics.keyBackOnLeader)) send(plain, topic, "deleted", null);
            silent.abortTransaction();
            continuing.abortTransaction();
            ClusterProcess.await("the removal of all tombstones and markers").untilAsserted(() -> {
                for (String topic : topics.all()) send(plain, topic, "filler", "");
                for (String topic : topics.all())
                    for (int node : RIGHT)
                        assertThat(read(node, topic, 0).entries())
                                .allMatch(entry -> entry.kind() == Kind.VALUE)
                                .map(Entry::key)
                                .containsOnly("kept", "filler");
            });

            // The absent replica takes this marker for that of the aborted transaction.
            Topics.configure(cluster, topics.all(), Map.of("delete.retention.ms", DAY_MS));
            continuing.beginTransaction();
            for (String topic : List.of(topics.abortedValue, topics.abortedDeletion))
                send(continuing, topic, "committed", "");
            continuing.commitTransaction();
            for (String topic : List.of(topics.abortedValue, topics.abortedDeletion))
                ClusterProcess.await("the commit marker")
                        .until(() -> keys(topic).contains("committed"));
        }
    }

    /// Earlier releases did not note what they had purged, so their followers went on without it.
    private void returnUnnoticed(Damage topics) throws IOException {
        for (int node : RIGHT) cluster.node(node).terminate();
        for (int node : RIGHT) {
            for (String topic : topics.all()) {
                CleanerState state = cleanerState(node, topic, 0);
                var level = new CompactionLevel(0, state.level().dedupedEndOffset());
                CheckpointFile file = cleanerFile(node, topic, 0);
                List<String> lines = new ArrayList<>(file.read().orElseThrow());
                lines.set(
                        lines.size() - 1,
                        String.join(
                                " ", new CleanerState(state.cleanEndOffset(), level, state.firstExpiry(), -1).words()));
                file.write(lines, CheckpointFile.Sync.BEFORE_RENAME);
            }
        }
        cluster.start().awaitHealthy(3);
    }

    private void awaitKeysOnTheWrongNode(String topic, String... expected) {
        ClusterProcess.await("the right keys in " + topic).untilAsserted(() -> {
            Leaders.move(cluster, WRONG, List.of(topic));
            assertThat(keys(topic)).containsExactly(expected);
        });
    }

    @Test
    void healthyReplicasThatCompactAtDifferentTimesUnderLoadAreTheSame() throws IOException {
        // Given a node that compacts at once, one that does so later, and one that never does. Each leads a partition.
        cluster.node(2).set("log.cleaner.backoff.ms", "1500");
        cluster.node(3).set("log.cleaner.backoff.ms", Long.toString(DAY_MS));
        cluster.start().awaitHealthy(3);
        String topic = cluster.createTopic("healthy", 3, 3, CONFIGS);
        AtomicBoolean writes = new AtomicBoolean(true);
        var load = CompletableFuture.runAsync(
                () -> write(topic, writes), Thread.ofPlatform().daemon()::start);
        try {
            ClusterProcess.await("purged tombstones").ignoreExceptions().untilAsserted(() -> {
                for (int node : RIGHT)
                    for (int partition = 0; partition < 3; partition++)
                        assertThat(cleanerState(node, topic, partition).level().purgedEndOffset())
                                .isPositive();
            });

            // When
            for (int i = 0; i < 5; i++)
                ClusterProcess.await("a scrub that reaches a verdict").until(this::scrubDecides);
        } finally {
            writes.set(false);
            Clients.get(load);
        }

        // Then
        assertThat(counts("foundRanges")).containsOnly(0L);
        assertThat(logged("missed a tombstone") + logged("missed tombstones") + logged("different committed records"))
                .isZero();
        System.out.printf(
                "cluster: no finding in replicas of %s records; %d comparisons were undecided%n",
                cluster.ids().stream()
                        .map(node -> read(node, topic, 0).entries().size())
                        .toList(),
                logged("could not compare"));
    }

    private boolean scrubDecides() {
        long undecided = logged("could not compare");
        chronik("scrub start --wait").expectSuccess();
        return logged("could not compare") == undecided;
    }

    /// A fifth of the records are tombstones, and a quarter of the transactions are aborted.
    private void write(String topic, AtomicBoolean writes) {
        Random random = new Random(1);
        try (var producer = transactional("load")) {
            while (writes.get()) {
                producer.beginTransaction();
                for (int i = 0; i < 50; i++) {
                    String value = random.nextInt(5) == 0 ? null : "value";
                    var _ = producer.send(new ProducerRecord<>(topic, "key-" + random.nextInt(20_000), value));
                }
                producer.flush();
                if (random.nextInt(4) == 0) producer.abortTransaction();
                else producer.commitTransaction();
            }
        }
    }

    private String topic(String prefix) {
        return cluster.createTopic(prefix, 1, 3, CONFIGS);
    }

    private KafkaProducer<String, String> transactional(String id) {
        KafkaProducer<String, String> producer =
                Clients.producer(cluster, "transactional.id", id, "transaction.timeout.ms", 600_000);
        producer.initTransactions();
        return producer;
    }

    private static void send(KafkaProducer<String, String> producer, String topic, String key, @Nullable String value) {
        Clients.get(producer.send(new ProducerRecord<>(topic, key, value)));
    }

    private List<String> keys(String topic) {
        return List.copyOf(Topics.table(cluster, topic).keySet());
    }

    private Replica read(int node, String topic, int partition) {
        return Replica.read(cluster, node, new TopicPartition(topic, partition));
    }

    private CleanerState cleanerState(int node, String topic, int partition) throws IOException {
        return CleanerState.parse(List.of(cleanerFile(node, topic, partition)
                .read()
                .orElseThrow()
                .getLast()
                .split(" ", -1)));
    }

    private CheckpointFile cleanerFile(int node, String topic, int partition) {
        return new CheckpointFile(
                new FileDisk(),
                cluster.partitionDirectory(node, topic, partition).resolve(OffsetCheckpoints.CLEANER_STATE));
    }

    /// A counter of `chronik scrub status`, for each node.
    private List<Long> counts(String name) throws IOException {
        return new ObjectMapper()
                .readTree(chronik("scrub status -o json").out()).findValues(name).stream()
                        .map(JsonNode::asLong)
                        .toList();
    }

    private long logged(String text) {
        return cluster.ids().stream()
                .flatMap(node -> cluster.node(node).logLines().stream())
                .filter(line -> line.contains(text))
                .count();
    }

    private Command.Result chronik(String words) {
        return Cli.run(cluster, words.split(" ", -1));
    }
}
