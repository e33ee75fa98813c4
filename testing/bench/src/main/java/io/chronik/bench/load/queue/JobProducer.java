package io.chronik.bench.load.queue;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.chronik.bench.load.Target;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/// A Java producer with default settings. Each job has a unique key, which spreads the jobs over the partitions.
public final class JobProducer implements AutoCloseable {
    private static final int VALUE_BYTES = 1024;
    public static final int RECORD_BYTES = Long.BYTES + VALUE_BYTES;
    private static final String DUE_HEADER = "chronik.due";

    private final String topic;
    private final KafkaProducer<byte[], byte[]> producer;
    private final byte[] value = new byte[VALUE_BYTES];
    private volatile @Nullable Exception failure;
    private long sent;

    public JobProducer(Target target, String topic) {
        this.topic = topic;
        this.producer = new KafkaProducer<>(
                target.settings(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, target.bootstrap())),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        new Random(7).nextBytes(value);
    }

    public void send() {
        send(job(value));
    }

    /// The value of a delayed job is its due time, in epoch milliseconds.
    public void sendDueAt(long dueMs) {
        ProducerRecord<byte[], byte[]> job = job(bytes(dueMs));
        job.headers().add(DUE_HEADER, Long.toString(dueMs).getBytes(US_ASCII));
        send(job);
    }

    public static long dueMs(byte[] value) {
        return ByteBuffer.wrap(value).getLong();
    }

    private ProducerRecord<byte[], byte[]> job(byte[] content) {
        return new ProducerRecord<>(topic, bytes(sent++), content);
    }

    private static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private void send(ProducerRecord<byte[], byte[]> job) {
        var _ = producer.send(job, (_, error) -> {
            if (error != null) failure = error;
        });
    }

    /// Returns when every job is acknowledged.
    public void flush() {
        producer.flush();
        if (failure != null) throw new IllegalStateException(failure);
    }

    @Override
    public void close() {
        producer.close();
    }
}
