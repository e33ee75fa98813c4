package io.chronik.bench.load;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Official Java clients that try to exceed their quota, on a topic with one partition.
public final class QuotaClients {
    private static final int RECORD_BYTES = 1024;
    private static final Duration POLL = Duration.ofMillis(100);

    /// Bytes of values that came between two moments. One thread at a time.
    private static final class Flow {
        private final double seconds;
        private final long fromNs;
        private final long toNs;
        private long bytes;

        Flow(double warmUpSeconds, double seconds) {
            this.seconds = seconds;
            fromNs = System.nanoTime() + (long) (warmUpSeconds * 1e9);
            toNs = fromNs + (long) (seconds * 1e9);
        }

        boolean isOver() {
            return System.nanoTime() - toNs > 0;
        }

        synchronized void add(long more) {
            long nowNs = System.nanoTime();
            if (nowNs - fromNs >= 0 && nowNs - toNs < 0) bytes += more;
        }

        synchronized double bytesPerSecond() {
            return bytes / seconds;
        }
    }

    private final Target target;
    private final String topic;
    private final String clientId;

    public QuotaClients(Target target, String topic, String clientId) {
        this.target = target;
        this.topic = topic;
        this.clientId = clientId;
    }

    /// Acknowledged bytes per second, once `warmUpSeconds` are over.
    public double produce(double warmUpSeconds, double seconds) {
        Map<String, Object> settings = Map.of(
                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                target.bootstrap(),
                ProducerConfig.CLIENT_ID_CONFIG,
                clientId,
                ProducerConfig.BUFFER_MEMORY_CONFIG,
                1L << 20,
                ProducerConfig.MAX_BLOCK_MS_CONFIG,
                TimeUnit.MINUTES.toMillis(2));
        byte[] value = new byte[RECORD_BYTES];
        new Random(7).nextBytes(value);
        Flow flow = new Flow(warmUpSeconds, seconds);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            while (!flow.isOver()) {
                var _ = producer.send(new ProducerRecord<>(topic, value), (_, failure) -> {
                    if (failure == null) flow.add(RECORD_BYTES);
                });
            }
        }
        return flow.bytesPerSecond();
    }

    /// Consumed bytes per second, once `warmUpSeconds` are over; the topic must have enough of them.
    public double consume(double warmUpSeconds, double seconds) {
        Map<String, Object> settings = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, target.bootstrap(), ConsumerConfig.CLIENT_ID_CONFIG, clientId);
        List<TopicPartition> partitions = List.of(new TopicPartition(topic, 0));
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Flow flow = new Flow(warmUpSeconds, seconds);
            while (!flow.isOver()) {
                long records = consumer.poll(POLL).count();
                if (records > 0) flow.add(records * RECORD_BYTES);
            }
            if (consumer.currentLag(partitions.getFirst()).orElse(0) == 0)
                throw new IllegalStateException("the consumer has read all there was");
            return flow.bytesPerSecond();
        }
    }
}
