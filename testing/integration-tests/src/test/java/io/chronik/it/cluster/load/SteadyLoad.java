package io.chronik.it.cluster.load;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;

/// A producer with `acks=all` that sends up to 20 MB a second, and a consumer in a group that commits what it reads.
public final class SteadyLoad implements AutoCloseable {
    private static final int RECORD_BYTES = 1_000;
    private static final int RECORDS_PER_MS = 20;

    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final List<Thread> threads;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong consumed = new AtomicLong();
    private volatile boolean running = true;

    public SteadyLoad(ClusterProcess cluster, String topic, int partitions) {
        producer = Clients.byteProducer(cluster, "acks", "all", "buffer.memory", 4_000_000);
        consumer = Clients.byteConsumer(cluster, "group.id", topic, "enable.auto.commit", true);
        consumer.subscribe(List.of(topic));
        threads = List.of(
                Thread.ofPlatform().daemon().start(() -> produce(topic, partitions)),
                Thread.ofPlatform().daemon().start(this::consume));
    }

    private void produce(String topic, int partitions) {
        byte[] value = new byte[RECORD_BYTES];
        for (long sent = 0; running; sent++) {
            var _ = producer.send(
                    new ProducerRecord<>(topic, (int) (sent % partitions), null, value),
                    (_, error) -> (error == null ? acknowledged : failed).incrementAndGet());
            if (sent % RECORDS_PER_MS == 0) Pace.park(1_000_000);
        }
    }

    private void consume() {
        while (running) consumed.addAndGet(consumer.poll(Duration.ofMillis(200)).count());
    }

    public long acknowledged() {
        return acknowledged.get();
    }

    public long failed() {
        return failed.get();
    }

    public long consumed() {
        return consumed.get();
    }

    /// As the two clients count them, whichever side closed them.
    public long closedConnections() {
        return closedConnections(producer.metrics()) + closedConnections(consumer.metrics());
    }

    private static long closedConnections(Map<MetricName, ? extends Metric> metrics) {
        return metrics.values().stream()
                .filter(metric -> metric.metricName().name().equals("connection-close-total"))
                .mapToLong(metric -> ((Number) metric.metricValue()).longValue())
                .sum();
    }

    @Override
    public void close() {
        running = false;
        try {
            for (Thread thread : threads) thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        producer.close(Duration.ofSeconds(5));
        consumer.close();
    }
}
