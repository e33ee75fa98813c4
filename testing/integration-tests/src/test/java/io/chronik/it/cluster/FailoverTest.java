package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.it.cluster.load.AckClock;
import io.chronik.it.cluster.network.ClusterNetwork;
import io.chronik.it.cluster.network.NetnsNetwork;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Soak;
import io.chronik.it.wire.RawKafka;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Measures how long a producer with default settings waits when a node fails. The median of the
/// rounds must keep the guarantee, without a margin.
@Isolated
@Tag("safety")
class FailoverTest extends ClusterTestBase {
    private static final long KILLED_LIMIT_MS = 1_000;
    private static final long CONTROLLER_KILLED_LIMIT_MS = 1_500;
    /// The session timeout, and then the same second.
    private static final long SILENT_LIMIT_MS = 3_000;

    private static final int ROUNDS = Soak.length(3, 20);

    @Override
    protected boolean isShared() {
        return true;
    }

    @Override
    protected ClusterNetwork network() {
        return NetnsNetwork.of(3);
    }

    @Test
    void leaderIsKilledInTime() {
        String topic = cluster.createTopic("kill-leader", 1, 3);
        measure(
                "kill leader",
                topic,
                KILLED_LIMIT_MS,
                () -> leaderThatIsNotController(topic),
                id -> cluster.node(id).kill());
    }

    @Test
    void controllerIsKilledInTime() {
        String topic = cluster.createTopic("kill-controller", 1, 3);
        measure(
                "kill leader and controller",
                topic,
                CONTROLLER_KILLED_LIMIT_MS,
                () -> leaderThatIsController(topic),
                id -> cluster.node(id).kill());
    }

    @Test
    void followerIsKilledInTime() {
        String topic = cluster.createTopic("kill-follower", 1, 3);
        measure(
                "kill follower",
                topic,
                KILLED_LIMIT_MS,
                () -> cluster.others(cluster.leaderOf(topic, 0)).getFirst(),
                id -> cluster.node(id).kill());
    }

    @Test
    void leaderIsStoppedCleanlyInTime() {
        String topic = cluster.createTopic("stop-leader", 1, 3);
        measure(
                "stop leader cleanly",
                topic,
                KILLED_LIMIT_MS,
                () -> cluster.leaderOf(topic, 0),
                id -> cluster.node(id).terminate());
    }

    /// Cut off from the other nodes, not from clients: they must hear of it from the node itself.
    @Test
    void leaderIsCutOffInTime() {
        String topic = cluster.createTopic("cut-leader", 1, 3);
        measure(
                "cut leader off",
                topic,
                SILENT_LIMIT_MS,
                () -> cluster.leaderOf(topic, 0),
                id -> cluster.others(id)
                        .forEach(peer -> cluster.network().cut(id, peer, ClusterNetwork.Direction.BOTH)));
    }

    /// Its kernel keeps the clients' connections: they must hear of it from its sentinel.
    @Test
    void leaderIsSuspendedInTime() {
        String topic = cluster.createTopic("suspend-leader", 1, 3);
        measure(
                "suspend leader",
                topic,
                SILENT_LIMIT_MS,
                () -> leaderThatIsNotController(topic),
                id -> cluster.node(id).suspend(),
                id -> cluster.node(id).resume());
    }

    @Test
    void librdkafkaLearnsTheNewLeaderFromItsFirstRequest() {
        // Given
        String topic = cluster.createTopic("librdkafka", 1, 3);
        int victim = leaderThatIsNotController(topic);
        try (RawKafka kafka = cluster.raw(cluster.raftLeader())) {
            var greeting = new ApiVersionsRequestData()
                    .setClientSoftwareName("librdkafka")
                    .setClientSoftwareVersion("2");
            kafka.wire().call(ApiKeys.API_VERSIONS, 3, greeting, ApiVersionsResponseData.class);
            long beginNs = System.nanoTime();
            assertThat(leaderIn(metadata(kafka, topic))).isEqualTo(victim);

            // When
            cluster.node(victim).kill();
            MetadataResponseData response = metadata(kafka, topic);

            // Then
            assumeTrue(
                    System.nanoTime() - beginNs < 1_000_000_000,
                    "this machine is so slow that the node stopped waiting for the new leader, after one second");
            assertThat(leaderIn(response)).isIn(cluster.others(victim));
            assertThat(response.brokers().find(victim)).as("the fenced node").isNotNull();
        }
    }

    private static MetadataResponseData metadata(RawKafka kafka, String topic) {
        var request = new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(topic)));
        return kafka.wire().call(ApiKeys.METADATA, 12, request, MetadataResponseData.class);
    }

    private static int leaderIn(MetadataResponseData response) {
        return response.topics().iterator().next().partitions().getFirst().leaderId();
    }

    private int leaderThatIsNotController(String topic) {
        return elected(topic, true);
    }

    private int leaderThatIsController(String topic) {
        return elected(topic, false);
    }

    /// The leader of the partition, moved if need be to a node that does not (or does) lead the quorum.
    private int elected(String topic, boolean other) {
        int controller = cluster.raftLeader();
        int wanted = other ? cluster.others(controller).getFirst() : controller;
        List<Integer> replicas = new ArrayList<>(List.of(wanted));
        replicas.addAll(cluster.others(wanted));
        Reassigning.move(cluster, topic, 0, replicas);
        return wanted;
    }

    private void measure(String what, String topic, long limitMs, IntSupplier victim, IntConsumer fault) {
        measure(what, topic, limitMs, victim, fault, id -> cluster.network().heal());
    }

    private void measure(
            String what, String topic, long limitMs, IntSupplier victim, IntConsumer fault, IntConsumer repair) {
        List<Long> gapsMs = new ArrayList<>();
        Map<Integer, Long> offsets = new TreeMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            int id = victim.getAsInt();
            try (AckClock clock = new AckClock(cluster, topic, 0)) {
                clock.awaitAck();
                long fromNs = System.nanoTime();
                fault.accept(id);
                clock.awaitAck();
                gapsMs.add(clock.longestGapMs(fromNs));
                repair.accept(id);
                cluster.start();
                cluster.awaitHealthy(3);
                clock.awaitAck();
                clock.finish();
                assertThat(clock.failure()).isNull();
                offsets.putAll(byOffset(clock.offsets(), round));
            }
        }
        gapsMs.sort(null);
        System.out.println("cluster: " + what + ": longest gap in ms " + gapsMs);
        assertThat(gapsMs.get(gapsMs.size() / 2))
                .as("median gap of %s, all: %s", what, gapsMs)
                .isLessThan(limitMs);
        assertEachIsThere(topic, offsets);
    }

    private static Map<Integer, Long> byOffset(Map<Integer, Long> offsets, int round) {
        Map<Integer, Long> numbered = new TreeMap<>();
        offsets.forEach((number, offset) -> numbered.put(round * 10_000_000 + number, offset));
        return numbered;
    }

    /// Everything acknowledged is at its offset, no two at the same.
    private void assertEachIsThere(String topic, Map<Integer, Long> offsets) {
        TopicPartition partition = new TopicPartition(topic, 0);
        Map<Long, String> log = new TreeMap<>();
        try (var consumer = Clients.consumer(cluster)) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            while (consumer.position(partition) < end) {
                for (ConsumerRecord<String, String> record : consumer.poll(java.time.Duration.ofMillis(100))) {
                    log.put(record.offset(), record.value());
                }
            }
        }
        offsets.forEach(
                (number, offset) -> assertThat(log).containsEntry(offset, Integer.toString(number % 10_000_000)));
        assertThat(offsets.values()).doesNotHaveDuplicates();
    }
}
