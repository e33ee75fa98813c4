package io.chronik.it.security;

import io.chronik.it.node.Clients;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Producers that wait for each acknowledgement. Their rate shows how fast the node serves them, and they do not
/// saturate the machine.
final class SteadyLoad implements AutoCloseable {
    private static final int RECORD_BYTES = 100;

    private final LongAdder acknowledged = new LongAdder();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean ended;

    SteadyLoad(int producers, String topic, Properties settings) {
        for (int i = 0; i < producers; i++)
            threads.add(Thread.ofPlatform().name("producer-" + i).start(() -> produce(topic, settings)));
    }

    private void produce(String topic, Properties settings) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, new byte[RECORD_BYTES]);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            while (!ended) {
                Clients.get(producer.send(record));
                acknowledged.increment();
            }
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    /// Acknowledged records per second while `work` runs.
    double rateDuring(Runnable work) {
        long before = acknowledged.sum();
        long beganNs = System.nanoTime();
        work.run();
        return (acknowledged.sum() - before) * 1e9 / (System.nanoTime() - beganNs);
    }

    long acknowledged() {
        return acknowledged.sum();
    }

    Queue<Exception> failures() {
        return failures;
    }

    @Override
    public void close() {
        ended = true;
        try {
            for (Thread thread : threads) thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
