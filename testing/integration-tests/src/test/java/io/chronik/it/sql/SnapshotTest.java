package io.chronik.it.sql;

import static org.apache.kafka.clients.producer.ProducerConfig.TRANSACTIONAL_ID_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import io.chronik.it.node.TempDirs;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Transactions write an amount to one topic and its negation to another, so the sum of both is zero in any snapshot.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SnapshotTest {
    private static final int NODES = 3;
    private static final int PRODUCERS = 3;

    private final ClusterProcess cluster =
            ClusterProcess.of(NODES, TempDirs.create("chronik-it-snapshot")).start();

    @AfterAll
    void stop() {
        cluster.close();
        cluster.delete();
    }

    private List<String> query(String text) {
        return Outcome.of(Map.of("bootstrap.servers", cluster.node(1).bootstrap()), text)
                .rows();
    }

    private KafkaProducer<String, String> transactional(String id) {
        KafkaProducer<String, String> producer = Clients.producer(cluster, TRANSACTIONAL_ID_CONFIG, id);
        producer.initTransactions();
        return producer;
    }

    private static void send(KafkaProducer<String, String> producer, String topic, int partition, int amount) {
        Clients.get(producer.send(new ProducerRecord<>(topic, partition, "key", "{\"amount\":" + amount + "}")));
    }

    @Test
    void overlappingTransactionsAreSeenWholeOrNotAtAll() {
        // Given
        String debits = cluster.createTopic("debits", NODES, NODES);
        String credits = cluster.createTopic("credits", NODES, NODES);
        AtomicBoolean isDone = new AtomicBoolean();
        AtomicInteger commits = new AtomicInteger();
        List<CompletableFuture<Void>> producers = IntStream.range(0, PRODUCERS)
                .mapToObj(number -> CompletableFuture.runAsync(
                        () -> transfer(number, debits, credits, isDone, commits), Thread::startVirtualThread))
                .toList();

        // When, Then
        try {
            for (int round = 0; round < 30; round++) {
                int before = commits.get();
                SqlNode.eventually(() -> assertThat(commits).hasValueGreaterThan(before));
                String sum = "SELECT sum(amount), count(*) >= %d FROM (FROM \"%s\" UNION ALL FROM \"%s\")"
                        .formatted(2 * commits.get(), debits, credits);
                assertThat(query(sum)).containsExactly("0|true");
            }
        } finally {
            isDone.set(true);
        }
        producers.forEach(CompletableFuture::join);
    }

    private void transfer(int number, String debits, String credits, AtomicBoolean isDone, AtomicInteger commits) {
        Random random = new Random(number);
        try (KafkaProducer<String, String> producer = transactional("transfer-" + number)) {
            while (!isDone.get()) {
                int amount = 1 + random.nextInt(1_000);
                producer.beginTransaction();
                send(producer, debits, random.nextInt(NODES), -amount);
                if (random.nextInt(5) == 0) {
                    producer.abortTransaction();
                } else {
                    send(producer, credits, random.nextInt(NODES), amount);
                    producer.commitTransaction();
                    commits.incrementAndGet();
                }
            }
        }
    }

    @Test
    void aCommitThatReachesOnlyOneTopicFailsTheQuery() {
        // Given a partition that cannot take the commit marker
        String whole = cluster.createTopic("whole", 1, NODES);
        String stalled = cluster.createTopic("stalled", 1, NODES, Map.of("min.insync.replicas", "3"));
        String counts = "SELECT (SELECT count(*) FROM \"%s\"), (SELECT count(*) FROM \"%s\")".formatted(whole, stalled);
        int follower = cluster.leaderOf(stalled, 0) == 2 ? 3 : 2;
        try (var producer = transactional("stalled")) {
            producer.beginTransaction();
            send(producer, whole, 0, 1);
            send(producer, stalled, 0, 1);
            cluster.node(follower).kill();
            ClusterProcess.await("a smaller ISR")
                    .until(() -> !cluster.inSync(stalled, 0).contains(follower));
            producer.commitTransaction();
        }

        // When
        Outcome during = Outcome.of(Map.of("bootstrap.servers", cluster.node(1).bootstrap()), counts);
        cluster.node(follower).start();
        cluster.awaitHealthy(NODES);

        // Then
        assertThat(during.error()).get().asString().contains("not yet in all of its partitions");
        assertThat(query(counts)).containsExactly("1|1");
    }

    @Test
    void anOpenTransactionHoldsBackNoOtherRecords() {
        String topic = cluster.createTopic("open", 1, NODES);
        String sum = "SELECT sum(amount) FROM \"" + topic + "\" WHERE _timestamp > '2020-01-01'";
        try (var open = transactional("open");
                var other = transactional("other");
                var plain = Clients.producer(cluster)) {
            // Given a transaction with a record on each side of the one that stays open
            other.beginTransaction();
            send(other, topic, 0, 1);
            open.beginTransaction();
            send(open, topic, 0, 10);
            send(other, topic, 0, 100);
            other.commitTransaction();
            other.beginTransaction();
            send(other, topic, 0, 1_000);
            other.abortTransaction();
            send(plain, topic, 0, 10_000);

            // When, Then
            assertThat(query(sum)).containsExactly("10101");
            open.commitTransaction();
            assertThat(query(sum)).containsExactly("10111");
        }
    }
}
