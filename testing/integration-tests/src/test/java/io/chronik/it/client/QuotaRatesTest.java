package io.chronik.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaAlteration.Op;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;

/// Clients with a byte-rate quota get that throughput.
@Tag("node")
@Isolated("measures time")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QuotaRatesTest {
    private static final String TOPIC = "measured";
    private static final int RATE = 2_000_000;
    private static final int RECORD_BYTES = 10_000;
    private static final int PARTITIONS = 4;
    private static final int SECONDS = 8;
    private static final double TENTH = 10;

    private final Path directory = TempDirs.create("chronik-it-quotas");
    /// Nobody may take more than a second's worth at once.
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory))
            .set("quota.window.num", "2")
            .set("controller.quota.window.num", "1")
            .start();
    private final Admin admin = Clients.admin(node);

    @BeforeAll
    void fill() {
        Clients.get(
                admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all());
        Clients.get(admin.alterClientQuotas(List.of(
                        quota("slow-producer", "producer_byte_rate", RATE),
                        quota("slow-consumer", "consumer_byte_rate", RATE),
                        quota("slow-maker", "controller_mutation_rate", PARTITIONS)))
                .all());
        try (KafkaProducer<byte[], byte[]> producer = Clients.byteProducer(node, "client.id", "fast")) {
            for (int i = 0; i < 2 * SECONDS * RATE / RECORD_BYTES; i++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, new byte[RECORD_BYTES]));
            }
        }
    }

    @AfterAll
    void stop() {
        admin.close();
        node.close();
        TempDirs.delete(directory);
    }

    private static ClientQuotaAlteration quota(String client, String key, double perSecond) {
        return new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, client)), List.of(new Op(key, perSecond)));
    }

    private static double metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.entrySet().stream()
                .filter(entry -> entry.getKey().name().equals(name))
                .map(entry -> (Double) entry.getValue().metricValue())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aProducerHasItsRate() {
        AtomicLong sent = new AtomicLong();
        try (KafkaProducer<byte[], byte[]> producer = Clients.byteProducer(
                node,
                "client.id",
                "slow-producer",
                "buffer.memory",
                "1000000",
                "batch.size",
                "100000",
                "linger.ms",
                "5")) {
            // When
            double rate = rateAfterTheFirstSecond(sent, () -> {
                var _ = producer.send(new ProducerRecord<>(TOPIC, new byte[RECORD_BYTES]), (_, failure) -> {
                    if (failure == null) sent.addAndGet(RECORD_BYTES);
                });
            });

            // Then
            assertThat(rate / RATE * 100).isCloseTo(100, within(TENTH));
            assertThat(metric(producer.metrics(), "produce-throttle-time-max")).isPositive();
            producer.close(Duration.ZERO);
        }
    }

    @Test
    void aConsumerHasItsRate() {
        AtomicLong read = new AtomicLong();
        try (KafkaConsumer<byte[], byte[]> consumer =
                Clients.byteConsumer(node, "client.id", "slow-consumer", "max.partition.fetch.bytes", 200_000)) {
            consumer.assign(List.of(new TopicPartition(TOPIC, 0)));
            consumer.seekToBeginning(consumer.assignment());

            // When
            double rate = rateAfterTheFirstSecond(
                    read,
                    () -> consumer.poll(Duration.ofMillis(100))
                            .forEach(record -> read.addAndGet(record.serializedValueSize())));

            // Then
            assertThat(rate / RATE * 100).isCloseTo(100, within(TENTH));
            assertThat(metric(consumer.metrics(), "fetch-throttle-time-max")).isPositive();
        }
    }

    @Test
    void aMakerOfTopicsHasHisRate() {
        try (Admin maker = Clients.admin(node, "client.id", "slow-maker")) {
            // When
            long beginNs = System.nanoTime();
            int topics = 4 * PARTITIONS;
            for (int i = 0; i < topics; i++) {
                Clients.get(maker.createTopics(List.of(new NewTopic("made-" + i, 1, (short) 1)))
                        .all());
            }

            // Then: the first second's are free, and the last one is not waited for
            Duration least = Duration.ofMillis(1000L * (topics - PARTITIONS - 1) / PARTITIONS);
            assertThat(Duration.ofNanos(System.nanoTime() - beginNs)).isBetween(least, least.plusSeconds(2));
        }
    }

    /// Bytes a second from when the first second's worth is through.
    private static double rateAfterTheFirstSecond(AtomicLong bytes, Runnable more) {
        while (bytes.get() < 2 * RATE) more.run();
        long beginNs = System.nanoTime();
        long before = bytes.get();
        while (System.nanoTime() - beginNs < Duration.ofSeconds(SECONDS - 2).toNanos()) more.run();
        return (bytes.get() - before) * 1e9 / (System.nanoTime() - beginNs);
    }
}
