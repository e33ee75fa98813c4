package io.chronik.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.AtomicHistogram;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/// Official Java producers with a transactional id each, which commit one transaction after the other.
public final class TransactionalProducers {
    private static final long HIGHEST_NS = TimeUnit.MINUTES.toNanos(2);

    private final Target target;
    private final String topic;
    private final Shape shape;
    private final byte[] value;
    private final AtomicLong committed = new AtomicLong();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    /// `producers` at once; each transaction has `records` of `recordBytes`.
    public record Shape(int producers, int records, int recordBytes, int batchBytes, int lingerMs) {}

    public TransactionalProducers(Target target, String topic, Shape shape) {
        this.target = target;
        this.topic = topic;
        this.shape = shape;
        this.value = new byte[shape.recordBytes];
        new Random(7).nextBytes(value);
    }

    /// Records in transactions that were committed by all calls so far.
    public long committedRecords() {
        return committed.get() * shape.records;
    }

    /// The time of a transaction is from its beginning to the answer to its commit.
    public Measured run(double warmUpSeconds, double seconds) {
        List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
        try {
            for (int i = 0; i < shape.producers; i++) producers.add(open(i));
            commitFor(producers, warmUpSeconds, new AtomicHistogram(HIGHEST_NS, 3));
            AtomicHistogram times = new AtomicHistogram(HIGHEST_NS, 3);
            long before = committed.get();
            CpuSeconds cpuBefore = target.cpu();
            long beginNs = System.nanoTime();
            commitFor(producers, seconds, times);
            double took = (System.nanoTime() - beginNs) / 1e9;
            CpuSeconds cpu = target.cpu().minus(cpuBefore);
            long transactions = committed.get() - before;
            long records = transactions * shape.records;
            return Measured.of(records, records * shape.recordBytes, took, cpu)
                    .with(Metric.TRANSACTIONS_PER_SECOND, transactions / took)
                    .with(times);
        } finally {
            producers.forEach(KafkaProducer::close);
        }
    }

    private KafkaProducer<byte[], byte[]> open(int number) {
        KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        target.bootstrap(),
                        ProducerConfig.TRANSACTIONAL_ID_CONFIG,
                        topic + "-" + number,
                        ProducerConfig.BATCH_SIZE_CONFIG,
                        shape.batchBytes,
                        ProducerConfig.LINGER_MS_CONFIG,
                        shape.lingerMs),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        producer.initTransactions();
        return producer;
    }

    private void commitFor(List<KafkaProducer<byte[], byte[]>> producers, double seconds, AtomicHistogram times) {
        long endNs = System.nanoTime() + (long) (seconds * 1e9);
        List<Thread> threads = new ArrayList<>();
        for (KafkaProducer<byte[], byte[]> producer : producers) {
            threads.add(Thread.ofPlatform().start(() -> commitUntil(producer, endNs, times)));
        }
        try {
            for (Thread thread : threads) thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        Exception failed = failure.get();
        if (failed != null) throw new IllegalStateException(failed);
    }

    private void commitUntil(KafkaProducer<byte[], byte[]> producer, long endNs, AtomicHistogram times) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, value);
        try {
            for (long beginNs; (beginNs = System.nanoTime()) < endNs; ) {
                producer.beginTransaction();
                for (int i = 0; i < shape.records; i++) {
                    var _ = producer.send(record);
                }
                producer.commitTransaction();
                times.recordValue(Math.min(HIGHEST_NS, System.nanoTime() - beginNs));
                committed.incrementAndGet();
            }
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
        }
    }
}
