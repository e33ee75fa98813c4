package io.chronik.it.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/// Producers that survive the loss of a broker. Two write transactions to [#ORDERS] and abort every third. Another
/// updates and deletes the keys of the compacted [#PROFILES], and writes compressed [#CLICKS] with headers.
///
/// Each order is a word that occurs once, followed by the word `all`. Instances count on from each other.
final class ShopLoad implements AutoCloseable {
    static final String ORDERS = "orders";
    static final String PROFILES = "profiles";
    static final String CLICKS = "clicks";

    private static final int PARTITIONS = 3;
    private static final int RECORDS_PER_ROUND = 10;
    private static final Duration PACE = Duration.ofMillis(50);

    /// The orders whose outcome the producer was told.
    record Outcomes(AtomicInteger count, Set<String> committed, Set<String> aborted) {
        Outcomes() {
            this(new AtomicInteger(), ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet());
        }
    }

    private final Node cluster;
    private final Outcomes outcomes;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isStopped;

    ShopLoad(Node cluster, Outcomes outcomes) {
        this.cluster = cluster;
        this.outcomes = outcomes;
        threads.add(Thread.ofPlatform().daemon().start(() -> writeOrders("shop-1")));
        threads.add(Thread.ofPlatform().daemon().start(() -> writeOrders("shop-2")));
        threads.add(Thread.ofPlatform().daemon().start(this::writeProfilesAndClicks));
    }

    static List<NewTopic> topics(int replicas) {
        Map<String, String> compacted =
                Map.of("cleanup.policy", "compact", "segment.ms", "300", "min.cleanable.dirty.ratio", "0.01");
        return List.of(
                new NewTopic(ORDERS, PARTITIONS, (short) replicas).configs(Map.of("retention.ms", "2592000000")),
                new NewTopic(PROFILES, 1, (short) replicas).configs(compacted),
                new NewTopic(CLICKS, 1, (short) replicas));
    }

    private void writeOrders(String transactionalId) {
        boolean isClean = false;
        // After an error, a new producer ends the open transaction, even when the load has been stopped.
        while (!isStopped || !isClean) {
            KafkaProducer<String, String> producer = Clients.producer(cluster, "transactional.id", transactionalId);
            try {
                producer.initTransactions();
                for (int round = 0; !isStopped; round++) writeTransaction(producer, round % 3 == 1);
                isClean = true;
            } catch (KafkaException | IllegalStateException e) {
                isClean = false;
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    private void writeTransaction(KafkaProducer<String, String> producer, boolean aborts) {
        List<String> orders = new ArrayList<>();
        producer.beginTransaction();
        for (int i = 0; i < RECORDS_PER_ROUND; i++) {
            String word = word(outcomes.count().incrementAndGet());
            orders.add(word + " all");
            var _ = producer.send(new ProducerRecord<>(ORDERS, word, orders.getLast()));
        }
        producer.flush();
        LockSupport.parkNanos(PACE.toNanos());
        if (aborts) producer.abortTransaction();
        else producer.commitTransaction();
        (aborts ? outcomes.aborted() : outcomes.committed()).addAll(orders);
    }

    /// The number with a letter for each digit.
    private static String word(int number) {
        StringBuilder word = new StringBuilder("x");
        Integer.toString(number).chars().forEach(digit -> word.append((char) (digit - '0' + 'a')));
        return word.toString();
    }

    private void writeProfilesAndClicks() {
        try (KafkaProducer<String, String> producer = Clients.producer(cluster, "compression.type", "zstd")) {
            for (int i = 0; !isStopped; i++) {
                var _ = producer.send(new ProducerRecord<>(PROFILES, "user-" + i % 23, i % 7 == 0 ? null : "v" + i));
                ProducerRecord<String, String> click = new ProducerRecord<>(CLICKS, "page " + i);
                click.headers().add("session", Integer.toString(i % 5).getBytes(UTF_8));
                var _ = producer.send(click);
                if (i % RECORDS_PER_ROUND == 0) LockSupport.parkNanos(PACE.toNanos());
            }
        }
    }

    /// Returns when all records are acknowledged and no transaction is open.
    void stop() {
        isStopped = true;
        try {
            for (Thread thread : threads) {
                if (!thread.join(Duration.ofMinutes(2))) throw new AssertionError("a producer does not stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        isStopped = true;
    }
}
