package io.chronik.bench.load.app;

import io.chronik.bench.load.JsonEvents;
import io.chronik.bench.load.Target;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/// The Java producer of a [Workload], fed by the caller's thread. A record's key is its sequence number. At a fixed
/// rate, its value starts with the time when it was due.
final class KeyedProducer implements AutoCloseable {
    private static final int VALUE_BYTES = 1024;
    static final int RECORD_BYTES = Long.BYTES + VALUE_BYTES;

    /// So many records are sent between two checks of whether to go on.
    private static final int BURST = 32;

    private static final int TEXT_BYTES = 1 << 20;

    private final String topic;
    private final Workload workload;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Random random = new Random(7);
    // The producer has copied both when `send` returns.
    private final byte[] key = new byte[Long.BYTES];
    private final byte[] value = new byte[VALUE_BYTES];
    /// With compression, each value is another part of this.
    private final byte[] text;

    private final Recorder ackLatenciesNs = new Recorder(3);
    private volatile @Nullable Exception failure;
    private long sent;

    KeyedProducer(Target target, String topic, Workload workload) {
        this.topic = topic;
        this.workload = workload;
        Map<String, Object> settings = new HashMap<>();
        settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, target.bootstrap());
        if (!workload.isFullSpeed()) settings.put(ProducerConfig.LINGER_MS_CONFIG, 1);
        settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, workload.compression().name);
        producer = new KafkaProducer<>(target.settings(settings), new ByteArraySerializer(), new ByteArraySerializer());
        random.nextBytes(value);
        text = workload.compression() == CompressionType.NONE ? new byte[0] : text();
    }

    private static byte[] text() {
        JsonEvents events = new JsonEvents();
        var text = new ByteArrayOutputStream();
        while (text.size() < TEXT_BYTES) text.writeBytes(events.next());
        return text.toByteArray();
    }

    static long sequence(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }

    static long dueNs(byte[] value) {
        return ByteBuffer.wrap(value).getLong();
    }

    long sent() {
        return sent;
    }

    /// Returns when every record is acknowledged. A rate is an open loop: a stall delays the records that were due
    /// meanwhile, and their latencies include it.
    void sendWhile(BooleanSupplier running) {
        long beginNs = System.nanoTime();
        long first = sent;
        while (failure == null && running.getAsBoolean()) {
            for (int i = 0; i < BURST; i++) {
                if (workload.isFullSpeed()) send((_, error) -> onAck(error));
                else sendAt(beginNs + (long) ((sent - first) * 1e9 / workload.rate()));
            }
        }
        producer.flush();
        if (failure != null) throw new IllegalStateException(failure);
    }

    private void sendAt(long dueNs) {
        for (long leftNs; (leftNs = dueNs - System.nanoTime()) > 0; ) LockSupport.parkNanos(leftNs);
        ByteBuffer.wrap(value).putLong(dueNs);
        send((_, error) -> {
            ackLatenciesNs.recordValue(System.nanoTime() - dueNs);
            onAck(error);
        });
    }

    private void send(Callback callback) {
        ByteBuffer.wrap(key).putLong(sent++);
        if (text.length > 0)
            System.arraycopy(
                    text, random.nextInt(TEXT_BYTES - VALUE_BYTES), value, Long.BYTES, VALUE_BYTES - Long.BYTES);
        // The hash of the key would use every partition. A random choice spreads the records in the same way.
        Integer partition = workload.activePartitions() == workload.partitions()
                ? null
                : random.nextInt(workload.activePartitions());
        var _ = producer.send(new ProducerRecord<>(topic, partition, key, value), callback);
    }

    private void onAck(@Nullable Exception error) {
        if (error != null) failure = error;
    }

    /// Those since the previous call; none at full speed.
    Histogram takeAckLatenciesNs() {
        return ackLatenciesNs.getIntervalHistogram();
    }

    @Override
    public void close() {
        producer.close();
    }
}
