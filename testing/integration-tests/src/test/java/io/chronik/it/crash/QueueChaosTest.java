package io.chronik.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A share group with back-off, delay, order per key and dead letters works on three nodes, while consumers, partition
/// leaders and both kinds of coordinator are killed. No job is lost, delivered early or out of order, or delivered
/// again after a confirmed accept.
///
/// The nightly run has at least 1,000,000 jobs, and kills each kind of victim 10 times.
/// A single round kills only a leader and a consumer. The test prints how long delivery paused
/// after each kill of a leader.
@Tag("chaos")
@Order(1) // One of the longest.
class QueueChaosTest {
    private static final int JOBS = Soak.length(5_000, 1_000_000);
    private static final int ROUNDS = Soak.length(1, 10);
    private static final int JOBS_PER_SECOND = JOBS > 100_000 ? 5_000 : 500;
    private static final int NODES = 3;
    private static final int PARTITIONS = 4;
    private static final int WORKERS = 3;

    private final QueueHistory history = new QueueHistory();
    private final List<Long> pausesMs = new ArrayList<>();

    @Test
    void noJobIsLostRepeatedEarlyOrOutOfOrder() {
        Path directory = TempDirs.create("chronik-it-queue");
        try (ClusterProcess cluster = ClusterProcess.of(NODES, directory)) {
            cluster.ids().forEach(id -> settings(cluster.node(id)));
            try {
                run(cluster.start());
            } catch (AssertionError | RuntimeException | IOException e) {
                throw new AssertionError("directory kept: " + directory + ": " + e + "\n" + cluster.tails(), e);
            }
        }
        TempDirs.delete(directory);
    }

    /// The partitions of a killed consumer go to the others soon.
    private static void settings(NodeProcess node) {
        node.set("group.share.min.session.timeout.ms", "4000")
                .set("group.share.session.timeout.ms", "4000")
                .set("group.share.min.heartbeat.interval.ms", "500")
                .set("group.share.heartbeat.interval.ms", "500");
    }

    private void run(ClusterProcess cluster) throws IOException {
        String topic = cluster.createTopic("jobs", PARTITIONS, NODES);
        String deadLetters =
                cluster.createTopic("dlq.jobs", 2, NODES, Map.of("errors.deadletterqueue.group.enable", "true"));
        configureGroup(cluster, topic, deadLetters);
        JobLoad jobs = new JobLoad(cluster, topic, JOBS_PER_SECOND);
        List<Load> loads = new ArrayList<>(List.of(jobs));
        for (int i = 0; i < WORKERS; i++) loads.add(new QueueWorker(cluster.bootstrap(), topic, history));
        loads.forEach(Load::start);
        try {
            for (int round = 0; round < ROUNDS || jobs.count() < JOBS; round++) {
                makeFaults(cluster, topic, round % PARTITIONS);
                assertAllWell(loads);
            }
            jobs.close();
            awaitEmpty(cluster, topic);
        } finally {
            loads.forEach(Load::stop);
            loads.forEach(Load::close);
        }
        assertAllWell(loads);
        BitSet dead = readDeadLetters(cluster, deadLetters);
        history.verify(jobs.count(), dead);
        System.out.println("chaos: queue, " + jobs.count() + " jobs, " + history.deliveries() + " deliveries, "
                + dead.cardinality() + " dead letters; ms until delivery resumed: " + pausesMs);
    }

    private static void configureGroup(ClusterProcess cluster, String group, String deadLetters) {
        List<AlterConfigOp> changes = Map.of(
                        "share.auto.offset.reset", "earliest",
                        "errors.deadletterqueue.topic.name", deadLetters,
                        "chronik.share.retry.backoff.ms", "50",
                        "chronik.share.delay.enable", "true",
                        "chronik.share.key.order.enable", "true")
                .entrySet()
                .stream()
                .map(each ->
                        new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        Clients.get(cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), changes))
                .all());
    }

    private void makeFaults(ClusterProcess cluster, String topic, int partition) throws IOException {
        awaitAllServed();
        int leader = cluster.leaderOf(topic, partition);
        long killNs = System.nanoTime();
        cluster.node(leader).kill();
        pausesMs.add((awaitServed(partition) - killNs) / 1_000_000);
        restart(cluster, leader);

        if (ROUNDS > 1) {
            String stateKey = topic + ":" + cluster.describe(topic).topicId() + ":" + partition;
            killCoordinator(cluster, Topic.SHARE_GROUP_STATE_TOPIC_NAME, stateKey);
            killCoordinator(cluster, Topic.GROUP_METADATA_TOPIC_NAME, topic);
        }
        killConsumer(cluster, topic);
    }

    private void killCoordinator(ClusterProcess cluster, String stateTopic, String key) {
        int partitions = cluster.describe(stateTopic).partitions().size();
        int coordinator = cluster.leaderOf(stateTopic, Utils.abs(key.hashCode()) % partitions);
        cluster.node(coordinator).kill();
        restart(cluster, coordinator);
    }

    private void restart(ClusterProcess cluster, int node) {
        cluster.start(List.of(node)).awaitHealthy(NODES);
        awaitAllServed();
    }

    private static void killConsumer(ClusterProcess cluster, String topic) throws IOException {
        Process consumer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        QueueWorker.class.getName(),
                        cluster.bootstrap(),
                        topic)
                .redirectErrorStream(true)
                .start();
        try {
            ClusterProcess.await("a consumer that holds records")
                    .until(() -> consumer.inputReader().lines().anyMatch("holding"::equals));
        } finally {
            consumer.destroyForcibly();
        }
    }

    private void awaitAllServed() {
        IntStream.range(0, PARTITIONS).forEach(this::awaitServed);
    }

    /// Waits for a job that is delivered from now on, and whose accept is confirmed. Returns when it was delivered.
    private long awaitServed(int partition) {
        long nowNs = System.nanoTime();
        return ClusterProcess.await("delivery from partition " + partition)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> history.lastServedNs(partition), servedNs -> servedNs > nowNs);
    }

    private static void awaitEmpty(ClusterProcess cluster, String group) {
        ClusterProcess.await("an empty queue")
                .untilAsserted(() -> assertThat(Clients.get(cluster.admin()
                                        .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                                        .partitionsToOffsetInfo(group))
                                .values())
                        .hasSize(PARTITIONS)
                        .allSatisfy(offsets -> assertThat(offsets.lag()).isEqualTo(Optional.of(0L))));
    }

    private static BitSet readDeadLetters(ClusterProcess cluster, String topic) {
        BitSet numbers = new BitSet();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(cluster)) {
            Clients.readAll(consumer, topic, record -> {
                Job job = Job.parse(record.value());
                assertThat(record.key()).isEqualTo(job.key());
                numbers.set(job.number());
            });
        }
        return numbers;
    }

    private static void assertAllWell(List<Load> loads) {
        loads.forEach(load -> assertThat(load.failure()).as(load.name()).isNull());
    }
}
