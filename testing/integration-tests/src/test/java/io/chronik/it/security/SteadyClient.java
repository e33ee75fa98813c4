package io.chronik.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;

/// A producer that keeps sending whatever happens to its cluster. It relies only on the client's own retries.
final class SteadyClient implements AutoCloseable {
    private static final int IN_FLIGHT = 200;
    private static final int PROGRESS = 500;
    /// Others want the processor, too.
    private static final long PAUSE_NS = 500_000;

    private final String name;
    private final String topic;
    private final KafkaProducer<String, String> producer;
    private final Semaphore free = new Semaphore(IN_FLIGHT);
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile boolean ended;

    SteadyClient(String name, String topic, Properties settings) {
        this.name = name;
        this.topic = topic;
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        thread = Thread.ofPlatform().name("client-" + name).start(this::produce);
    }

    private void produce() {
        for (int i = 0; !ended; i++) {
            LockSupport.parkNanos(PAUSE_NS);
            String value = name + "-" + i;
            free.acquireUninterruptibly();
            var _ = producer.send(new ProducerRecord<>(topic, value), (_, failure) -> {
                if (failure == null) acknowledged.add(value);
                else failures.add(failure);
                free.release();
            });
        }
    }

    /// Returns when more has been acknowledged; fails when something was not.
    void awaitProgress() {
        int target = acknowledged.size() + PROGRESS;
        Awaitility.await(name + " goes on").until(() -> acknowledged.size() >= target || !failures.isEmpty());
        assertThat(failures).as(name).isEmpty();
    }

    /// Ends it, and returns what was acknowledged.
    Set<String> end() {
        close();
        assertThat(failures).as(name).isEmpty();
        return acknowledged;
    }

    @Override
    public void close() {
        ended = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        producer.close();
    }
}
