package io.chronik.bench.load;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// The official Java consumer with `isolation.level=read_committed`.
public final class CommittedReader {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final long GIVE_UP_NS = TimeUnit.SECONDS.toNanos(60);

    private final Target target;
    private final String topic;
    private final List<TopicPartition> partitions;

    public CommittedReader(Target target, String topic, int partitionCount) {
        this.target = target;
        this.topic = topic;
        this.partitions = IntStream.range(0, partitionCount)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    private KafkaConsumer<byte[], byte[]> open() {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        target.bootstrap(),
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                        "read_committed"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        return consumer;
    }

    /// Throws unless exactly `expected` records are there.
    public void checkCount(long expected) {
        try (KafkaConsumer<byte[], byte[]> consumer = open()) {
            long lastNs = System.nanoTime();
            long count = 0;
            while (count < expected && System.nanoTime() - lastNs < GIVE_UP_NS) {
                int polled = consumer.poll(POLL).count();
                if (polled > 0) lastNs = System.nanoTime();
                count += polled;
            }
            if (count != expected) throw new IllegalStateException(count + " committed records, not " + expected);
        }
    }

    /// Commits `transactions` of one record each, one after the other, and measures for all but the first `warmUp` how
    /// long it takes from the call of the commit until this consumer, which waits for it, has the record.
    public Measured commitToVisible(int warmUp, int transactions) {
        Histogram times = new Histogram(TimeUnit.MINUTES.toNanos(2), 3);
        try (KafkaConsumer<byte[], byte[]> consumer = open();
                KafkaProducer<byte[], byte[]> producer = producer()) {
            producer.initTransactions();
            long[] committedNs = new long[warmUp + transactions];
            Thread sender = Thread.ofPlatform().start(() -> commit(producer, committedNs));
            long lastNs = System.nanoTime();
            for (int seen = 0; seen < committedNs.length; ) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    lastNs = System.nanoTime();
                    int number = ByteBuffer.wrap(record.value()).getInt();
                    if (seen++ >= warmUp) times.recordValue(Math.max(0, lastNs - committedNs[number]));
                }
                if (System.nanoTime() - lastNs > GIVE_UP_NS) throw new IllegalStateException("records are missing");
            }
            sender.join();
            return new Measured(Map.of()).with(times);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private KafkaProducer<byte[], byte[]> producer() {
        return new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        target.bootstrap(),
                        ProducerConfig.TRANSACTIONAL_ID_CONFIG,
                        topic,
                        ProducerConfig.LINGER_MS_CONFIG,
                        0),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /// A record is sent to the reader after the time of its commit was noted: the network is in between.
    private void commit(KafkaProducer<byte[], byte[]> producer, long[] committedNs) {
        for (int i = 0; i < committedNs.length; i++) {
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>(
                    topic, ByteBuffer.allocate(Integer.BYTES).putInt(i).array()));
            producer.flush();
            committedNs[i] = System.nanoTime();
            producer.commitTransaction();
        }
    }
}
