package io.chronik.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.MetadataDigests;
import io.chronik.it.cluster.network.NetnsNetwork;
import io.chronik.it.crash.History.CommittedSample;
import io.chronik.it.crash.History.Seen;
import io.chronik.it.crash.HistoryChecker.Anomaly;
import io.chronik.it.crash.Nemesis.Kind;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import io.chronik.it.security.SecurityCommands;
import io.chronik.it.wire.RawKafka;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs three nodes in network namespaces under client load, while a seeded nemesis kills, pauses and partitions
/// them. After each fault, the cluster must serve again and have every acknowledged record at its offset. At the
/// end, the test checks the whole history, all replicas on disk, the votes and the metadata.
///
/// Every other seed secures the cluster, with TLS on all connections and ACLs enforced.
///
/// The nightly run has 25 times as many faults, and `-Dit.seed=N` selects them. A
/// failure prints the seed and keeps the directory.
@Tag("chaos")
@Order(1) // One of the longest.
class ChaosTest {
    private static final int SCALE = Soak.length(1, 25);
    private static final long SEED = Long.getLong("it.seed", System.nanoTime());
    private static final boolean SECURED = SEED % 2 != 0;
    private static final int NODES = 3;
    private static final int PARTITIONS = 4;
    private static final List<String> GROUPS = List.of("classic", "consumer");

    /// How soon each partition must take records again when a fault is over.
    private static final Duration HEAL = Duration.ofSeconds(30);

    /// Each fault strikes at full load. A node that starts under it would take several times as long on two cores, so
    /// only the nightly run keeps it up.
    private static final Duration FULL_SPEED = Duration.ofSeconds(2);

    private static final Map<Kind, Integer> FAULTS = Map.of(
            Kind.KILL_LEADER, 4,
            Kind.KILL_CONTROLLER, 3,
            Kind.STOP, 3,
            Kind.CUT, 2,
            Kind.ONE_WAY, 2,
            Kind.ALL_KILL, 1);

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final History history = new History();
    private final ClusterHistory clusterHistory = new ClusterHistory();

    @Test
    void nothingAcknowledgedIsLost() {
        Path directory = TempDirs.create("chronik-it-chaos");
        System.out.println("chaos: seed " + SEED + ", scale " + SCALE + (SECURED ? ", secured, " : ", ") + directory);
        try (ClusterProcess cluster =
                ClusterProcess.of(NODES, directory, NetnsNetwork.of(NODES), ChaosTest::settings)) {
            try {
                cluster.start();
                cluster.awaitHealthy(NODES);
                if (SECURED) cluster.clientsUse(new SecurityCommands(directory.resolve("security"), cluster).secure());
                run(cluster);
            } catch (AssertionError | RuntimeException | IOException e) {
                throw new AssertionError(
                        "seed " + SEED + ", directory kept: " + directory + ": " + e + "\n" + cluster.tails(), e);
            }
        }
        TempDirs.delete(directory);
    }

    private static void settings(NodeProcess node) {
        node.set("min.insync.replicas", "2");
    }

    private void run(ClusterProcess cluster) {
        String topic = cluster.createTopic("chaos", PARTITIONS, NODES, Map.of("segment.bytes", "1048576"));
        List<Load> loads = new ArrayList<>(List.of(
                new JavaProducerLoad(cluster, history, topic, PARTITIONS, true, random.nextLong()),
                new JavaProducerLoad(cluster, history, topic, PARTITIONS, false, random.nextLong()),
                new SingleAttemptLoad(cluster, history, topic, PARTITIONS, random.nextLong()),
                new CommittingConsumerLoad(cluster, history, topic, GROUPS.get(0), "classic"),
                new CommittingConsumerLoad(cluster, history, topic, GROUPS.get(1), "consumer")));
        cluster.ids().forEach(id -> loads.add(new LeaderSampler(cluster, id, clusterHistory, topic)));
        Nemesis nemesis = new Nemesis(cluster, clusterHistory, random.nextLong());
        Map<Kind, Integer> counts = new HashMap<>();
        FAULTS.forEach((kind, count) -> counts.put(kind, count * SCALE));
        long startNs = System.nanoTime();
        try (TailReader tail = new TailReader(cluster, history, topic, PARTITIONS)) {
            loads.forEach(Load::start);
            int number = 0;
            List<Kind> schedule = nemesis.schedule(counts);
            for (Kind kind : schedule) {
                awaitProgress("before fault " + number);
                if (!Soak.NIGHTLY) loads.forEach(load -> load.slowDownAfter(FULL_SPEED));
                LockSupport.parkNanos(random.nextLong(500_000_000L));
                nemesis.make(kind, topic, PARTITIONS);
                awaitProgress("after fault " + number + ", " + kind);
                awaitOneLeaderPerPartition(cluster, topic);
                tail.checkAcknowledged();
                sampleCommitted(cluster, topic);
                loads.forEach(load -> assertThat(load.failure()).as(load.name()).isNull());
                System.out.println("chaos: fault " + ++number + " of " + schedule.size() + ": " + kind + ", "
                        + (System.nanoTime() - startNs) / 1_000_000_000 + " s");
            }
            long stopNs = System.nanoTime();
            loads.forEach(Load::stop);
            loads.forEach(Load::close);
            tail.checkAcknowledged();
            counts.forEach((kind, count) ->
                    assertThat(nemesis.done(kind)).as("faults of kind " + kind).isGreaterThanOrEqualTo(count));
            List<Anomaly> anomalies = ClusterChecker.check(history, clusterHistory, startNs, stopNs, HEAL.toNanos());
            assertThat(anomalies).isEmpty();
        } finally {
            loads.forEach(Load::abandon);
        }
        judge(cluster, topic);
    }

    /// Every partition acknowledges something new.
    private void awaitProgress(String when) {
        boolean[] served = new boolean[PARTITIONS];
        long fromNs = System.nanoTime();
        Awaitility.await("progress on every partition " + when)
                .atMost(HEAL)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    history.ackedSince(fromNs).forEach(partition -> served[partition] = true);
                    return IntStream.range(0, PARTITIONS).allMatch(partition -> served[partition]);
                });
    }

    /// A leader that was replaced while it was paused or partitioned reports its old end offset until it learns of its
    /// successor, as in Kafka. End offsets are only guaranteed to cover every acknowledged record after that.
    private static void awaitOneLeaderPerPartition(ClusterProcess cluster, String topic) {
        RawKafka.Topic byName = new RawKafka.Topic(topic, Uuid.ZERO_UUID);
        ClusterProcess.await("exactly one node leads each partition").until(() -> {
            int[] leaders = new int[PARTITIONS];
            for (int id : cluster.ids()) {
                try (RawKafka node = cluster.raw(id)) {
                    for (int partition = 0; partition < PARTITIONS; partition++) {
                        var response = node.listOffset(byName, partition, RawKafka.ListOffsets.EARLIEST);
                        if (Errors.forCode(response.errorCode()) == Errors.NONE) leaders[partition]++;
                    }
                }
            }
            return IntStream.of(leaders).allMatch(count -> count == 1);
        });
    }

    private void sampleCommitted(ClusterProcess cluster, String topic) {
        for (String group : GROUPS) {
            long invokeNs = System.nanoTime();
            Map<TopicPartition, OffsetAndMetadata> committed = ClusterProcess.await("committed offsets of " + group)
                    .until(
                            () -> Clients.get(cluster.admin()
                                    .listConsumerGroupOffsets(group)
                                    .partitionsToOffsetAndMetadata()),
                            offsets -> true);
            long endNs = System.nanoTime();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                OffsetAndMetadata offset = committed.get(new TopicPartition(topic, partition));
                history.add(
                        new CommittedSample(group, partition, offset == null ? -1 : offset.offset(), invokeNs, endNs));
            }
        }
    }

    private void judge(ClusterProcess cluster, String topic) {
        cluster.awaitHealthy(NODES);
        SingleAttemptLoad canary = new SingleAttemptLoad(cluster, history, topic, PARTITIONS, 1);
        canary.start();
        awaitProgress("in the end");
        canary.close();
        List<Seen> first = scan(cluster, topic);
        cluster.ids().forEach(id -> cluster.node(id).kill());
        cluster.start();
        cluster.awaitHealthy(NODES);
        List<Seen> second = scan(cluster, topic);
        assertThat(second).hasSameSizeAs(first);
        assertThat(new HashSet<>(second)).as("the log after a restart").isEqualTo(new HashSet<>(first));
        MetadataDigests.assertEqual(cluster);
        Map<Integer, Long> ends = new HashMap<>();
        second.forEach(seen -> ends.merge(seen.partition(), seen.offset() + 1, Math::max));
        cluster.ids().forEach(id -> cluster.node(id).terminate());

        List<Anomaly> anomalies = new ArrayList<>(HistoryChecker.check(history, new FinalLog(second)));
        anomalies.addAll(ReplicaChecker.check(replicas(cluster, topic), ends));
        System.out.println("chaos: " + history.drainedCount() + " acknowledged, " + second.size()
                + " in the log, longest gap " + ClusterChecker.longestGapNs(history) / 1_000_000 + " ms");
        assertThat(anomalies).isEmpty();
        for (int id : cluster.ids()) {
            assertThat(cluster.node(id).logLines())
                    .as("log of node %d", id)
                    .noneMatch(line -> line.contains("Invariant") || line.contains("OutOfMemoryError"));
        }
    }

    private static List<ReplicaLog> replicas(ClusterProcess cluster, String topic) {
        List<ReplicaLog> replicas = new ArrayList<>();
        for (int id : cluster.ids()) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                replicas.add(ReplicaLog.read(id, partition, cluster.partitionDirectory(id, topic, partition)));
            }
        }
        return replicas;
    }

    private static List<Seen> scan(ClusterProcess cluster, String topic) {
        try (TailReader reader = new TailReader(cluster, new History(), topic, PARTITIONS)) {
            return reader.readAll();
        }
    }
}
