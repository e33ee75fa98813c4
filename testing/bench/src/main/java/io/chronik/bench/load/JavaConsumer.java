package io.chronik.bench.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// The official Java consumer with its defaults, partitions assigned by hand.
public final class JavaConsumer {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final long GIVE_UP_NS = TimeUnit.SECONDS.toNanos(60);

    private final Target target;
    private final List<TopicPartition> partitions = new ArrayList<>();

    public JavaConsumer(Target target, String topic, int partitionCount) {
        this.target = target;
        for (int i = 0; i < partitionCount; i++) partitions.add(new TopicPartition(topic, i));
    }

    private KafkaConsumer<byte[], byte[]> open() {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                target.settings(Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, target.bootstrap())),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(partitions);
        return consumer;
    }

    /// Reads from the beginning until `expected` records came; throws when they do not.
    public Measured readAll(long expected) {
        try (KafkaConsumer<byte[], byte[]> consumer = open()) {
            consumer.seekToBeginning(partitions);
            CpuSeconds cpuBefore = target.cpu();
            long beginNs = System.nanoTime();
            long lastNs = beginNs;
            long count = 0;
            long bytes = 0;
            while (count < expected) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                if (!records.isEmpty()) lastNs = System.nanoTime();
                if (System.nanoTime() - lastNs > GIVE_UP_NS)
                    throw new IllegalStateException("only " + count + " of " + expected + " records came back");
                count += records.count();
                for (ConsumerRecord<byte[], byte[]> record : records) bytes += record.serializedValueSize();
            }
            double took = (System.nanoTime() - beginNs) / 1e9;
            if (count > expected) throw new IllegalStateException(count + " records came back, not " + expected);
            return Measured.of(count, bytes, took, target.cpu().minus(cpuBefore));
        }
    }

    /// Reads from the beginning until every partition has returned its first record, or `patience` is over. Returns how
    /// many have.
    public int advancedPartitions(Duration patience) {
        try (KafkaConsumer<byte[], byte[]> consumer = open()) {
            consumer.seekToBeginning(partitions);
            Set<Integer> advanced = new HashSet<>();
            long endNs = System.nanoTime() + patience.toNanos();
            while (advanced.size() < partitions.size() && System.nanoTime() < endNs) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    if (record.offset() == 0) advanced.add(record.partition());
                }
            }
            return advanced.size();
        }
    }
}
