package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.load.Pace;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Soak;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Under full load and without faults, there is no election, no fenced node and no ISR shrink. The default timeouts
/// are chosen so that this holds.
@Isolated
class QuietHourTest extends ClusterTestBase {
    private static final int PARTITIONS = 6;

    /// What comes of a wrong timeout comes within seconds; what is rarer has the night.
    private static final long SECONDS = Soak.length(30, 3_600);

    private static final long STEADY_SECONDS = Soak.length(20, 600);

    /// Retention keeps the disk from filling over an hour.
    private static final Map<String, String> BOUNDED =
            Map.of("retention.bytes", "67108864", "segment.bytes", "16777216");

    @Test
    void noElectionAndNoFencingUnderFullLoad() {
        String topic = cluster.createTopic("full", PARTITIONS, 3, BOUNDED);
        long quorumEpoch = cluster.quorum().leaderEpoch();
        Map<Integer, Integer> leaders = leaders(topic);
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        AtomicLong acknowledged = new AtomicLong();
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        byte[] value = new byte[1_000];
        try (KafkaProducer<byte[], byte[]> producer =
                Clients.byteProducer(cluster, "acks", "all", "buffer.memory", 8_000_000)) {
            for (int i = 0; System.nanoTime() < deadlineNs && failure.get() == null; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, value), (_, error) -> {
                    if (error == null) {
                        acknowledged.incrementAndGet();
                    } else {
                        failure.compareAndSet(null, error);
                    }
                });
                if (i % 10_000 == 0) {
                    assertThat(cluster.active()).containsExactly(1, 2, 3);
                }
            }
        }
        System.out.println("cluster: quiet for " + SECONDS + " s at " + acknowledged.get() / SECONDS + " records/s");
        assertThat(failure.get()).isNull();
        assertThat(cluster.quorum().leaderEpoch()).as("epoch of the quorum").isEqualTo(quorumEpoch);
        assertThat(leaders(topic)).isEqualTo(leaders);
        assertThat(cluster.troubles()).isEmpty();
        cluster.ids()
                .forEach(id -> assertThat(cluster.node(id).logLines())
                        .as("log of node %d", id)
                        .noneMatch(line -> line.contains(" WARN ") && line.contains("fenced")));
    }

    /// acks=all at a steady pace: each one in time.
    @Test
    void acksAllNeverTimesOutOnAHealthyCluster() {
        String topic = cluster.createTopic("steady", 6, 3);
        AtomicReference<Exception> failure = new AtomicReference<>();
        List<Long> tookNs = new ArrayList<>();
        try (KafkaProducer<String, String> producer = Clients.producer(
                cluster, "acks", "all", "linger.ms", 0, "request.timeout.ms", 2_000, "delivery.timeout.ms", 2_000)) {
            long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(STEADY_SECONDS);
            for (int i = 0; System.nanoTime() < deadlineNs && failure.get() == null; i++) {
                long sentNs = System.nanoTime();
                var _ = producer.send(new ProducerRecord<>(topic, i % 6, null, "record " + i), (_, error) -> {
                    if (error != null) {
                        failure.compareAndSet(null, error);
                    }
                    synchronized (tookNs) {
                        tookNs.add(System.nanoTime() - sentNs);
                    }
                });
                Pace.park(2_000_000);
            }
        }
        assertThat(failure.get()).isNull();
        tookNs.sort(null);
        System.out.println("cluster: acks=all at " + tookNs.size() / STEADY_SECONDS + "/s: median "
                + tookNs.get(tookNs.size() / 2) / 1_000 + " us, 99.9 % "
                + tookNs.get(tookNs.size() * 999 / 1_000) / 1_000
                + " us, most " + tookNs.getLast() / 1_000 + " us");
        assertThat(cluster.troubles()).isEmpty();
    }

    private Map<Integer, Integer> leaders(String topic) {
        Map<Integer, Integer> leaders = new TreeMap<>();
        for (TopicPartitionInfo partition : cluster.describe(topic).partitions()) {
            leaders.put(partition.partition(), partition.leader().id());
        }
        return leaders;
    }
}
