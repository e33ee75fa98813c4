package io.chronik.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;

/// A producer sends numbers to one topic. A consumer group copies them to another in transactions, and precedes each
/// with a transaction that it aborts. The clients rely on their own retries: any exception fails the test.
final class ExactlyOnceLoad implements AutoCloseable {
    static final String INPUT = "shop-input";
    static final String OUTPUT = "shop-output";
    static final String COPIER = "shop-copier";

    private static final long PAUSE_NS = 10_000_000;

    private final Node cluster;
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicInteger copied = new AtomicInteger();
    private final AtomicInteger transactions = new AtomicInteger();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Thread producing;
    private volatile boolean produces = true;
    private volatile boolean copies = true;

    ExactlyOnceLoad(Node cluster) {
        this.cluster = cluster;
        Thread.Builder threads =
                Thread.ofPlatform().daemon().uncaughtExceptionHandler((_, failure) -> failures.add(failure));
        producing = threads.start(this::produce);
        threads.start(this::copy);
    }

    private void produce() {
        try (var producer = Clients.producer(cluster)) {
            for (int number = 0; produces; number++) {
                var _ = producer.send(new ProducerRecord<>(INPUT, "" + number, "" + number), (_, failure) -> {
                    if (failure == null) acknowledged.incrementAndGet();
                    else failures.add(failure);
                });
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    private void copy() {
        try (var consumer = Clients.consumer(
                        cluster, "group.id", COPIER, "auto.offset.reset", "earliest", "enable.auto.commit", false);
                var producer = Clients.producer(cluster, "transactional.id", COPIER)) {
            producer.initTransactions();
            consumer.subscribe(List.of(INPUT));
            while (copies) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
                if (!records.isEmpty()) copy(records, consumer, producer);
                LockSupport.parkNanos(20 * PAUSE_NS); // The nodes need the processor more.
            }
        }
    }

    private void copy(
            ConsumerRecords<String, String> records,
            KafkaConsumer<String, String> consumer,
            KafkaProducer<String, String> producer) {
        producer.beginTransaction();
        Clients.get(producer.send(new ProducerRecord<>(OUTPUT, "-1")));
        producer.abortTransaction();
        producer.beginTransaction();
        for (var record : records) {
            var _ = producer.send(new ProducerRecord<>(OUTPUT, record.key(), record.value()));
        }
        producer.sendOffsetsToTransaction(Map.copyOf(records.nextOffsets()), consumer.groupMetadata());
        producer.commitTransaction();
        copied.addAndGet(records.count());
        transactions.incrementAndGet();
    }

    void awaitProgress() {
        awaitCopied(acknowledged.get() + 100);
    }

    private void awaitCopied(int count) {
        Awaitility.await("copied records").until(() -> copied.get() >= count || !failures.isEmpty());
        if (!failures.isEmpty()) throw new AssertionError("a client has failed", failures.peek());
    }

    /// Stops producing, checks that both topics have every number once, and returns a summary.
    String finish() throws InterruptedException {
        produces = false;
        producing.join();
        awaitCopied(acknowledged.get());
        List<Integer> all = IntStream.range(0, acknowledged.get()).boxed().toList();
        for (String topic : List.of(INPUT, OUTPUT)) {
            Awaitility.await("the last markers")
                    .untilAsserted(() -> assertThat(committed(topic)).as(topic).isEqualTo(all));
        }
        return all.size() + " records acknowledged and copied exactly once, in " + transactions
                + " committed and as many aborted transactions";
    }

    private List<Integer> committed(String topic) {
        List<Integer> numbers = new ArrayList<>();
        try (var consumer = Clients.consumer(cluster, "isolation.level", "read_committed")) {
            Clients.readAll(consumer, topic, record -> numbers.add(Integer.valueOf(record.value())));
        }
        return numbers.stream().sorted().toList();
    }

    @Override
    public void close() {
        produces = false;
        copies = false;
    }
}
