package io.chronik.it.transactions;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.node.Clients;
import io.chronik.it.node.TempDirs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Transactions of the official Java clients.
@Tag("cluster")
@ParameterizedClass(name = "{0} nodes")
@ValueSource(ints = {1, 3})
class TransactionsTest {
    private static final int PARTITIONS = 3;

    /// For a busy machine.
    private static final Duration SLACK = Duration.ofSeconds(5);

    @SuppressWarnings("NullAway.Init")
    private static ClusterProcess cluster;

    private final int nodes;

    TransactionsTest(int nodes) {
        this.nodes = nodes;
    }

    @BeforeParameterizedClassInvocation
    static void start(int nodes) {
        cluster = ClusterProcess.of(nodes, TempDirs.create("chronik-it-transactions"))
                .start();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        cluster.close();
        cluster.delete();
    }

    private KafkaProducer<String, String> begun(String id) {
        return begun(id, 60_000);
    }

    private KafkaProducer<String, String> begun(String id, int timeoutMs) {
        KafkaProducer<String, String> producer =
                Clients.producer(cluster, "transactional.id", id, "transaction.timeout.ms", timeoutMs);
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private static void sendToAll(KafkaProducer<String, String> producer, String topic, String value) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            var _ = producer.send(new ProducerRecord<>(topic, partition, null, value));
        }
        producer.flush();
    }

    private static List<List<String>> inEach(List<String> values) {
        return java.util.Collections.nCopies(PARTITIONS, values);
    }

    /// A commit is answered when it is decided; the partitions hear of it right after.
    private static void awaitCommitted(String topic, List<String> inEach) {
        ClusterProcess.await("what is committed to " + topic)
                .untilAsserted(() -> assertThat(Visible.values(cluster, topic, READ_COMMITTED))
                        .isEqualTo(inEach(inEach)));
    }

    @Test
    void onlyWhatIsCommittedIsSeenByThoseWhoAskForThat() {
        // Given
        String topic = cluster.createTopic("ends", PARTITIONS, nodes);
        List<String> committed = new ArrayList<>();
        List<String> all = new ArrayList<>();
        try (KafkaProducer<String, String> producer = begun(topic)) {
            // When
            for (int number = 0; number < 20; number++) {
                String value = "transaction " + number;
                sendToAll(producer, topic, value);
                all.add(value);
                if (number % 3 == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    committed.add(value);
                }
                producer.beginTransaction();
            }
            sendToAll(producer, topic, "open");
            all.add("open");

            // Then
            awaitCommitted(topic, committed);
            assertThat(Visible.values(cluster, topic, READ_UNCOMMITTED)).isEqualTo(inEach(all));
            producer.commitTransaction();
            committed.add("open");
            awaitCommitted(topic, committed);
        }
    }

    @Test
    void theSecondProducerWithAnIdFencesTheFirst() {
        String topic = cluster.createTopic("fenced", PARTITIONS, nodes);
        try (KafkaProducer<String, String> first = begun(topic)) {
            sendToAll(first, topic, "of the first");
            try (KafkaProducer<String, String> second = begun(topic)) {
                sendToAll(second, topic, "of the second");
                assertThatThrownBy(first::commitTransaction).isInstanceOf(ProducerFencedException.class);
                second.commitTransaction();
            }
        }
        awaitCommitted(topic, List.of("of the second"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void eachRecordIsCopiedOnce(String protocol) {
        // Given
        String input = cluster.createTopic("input-" + protocol, PARTITIONS, nodes);
        String output = cluster.createTopic("output-" + protocol, PARTITIONS, nodes);
        int count = 2_000;
        new Produced(input, PARTITIONS).add(cluster, count);
        Copier.Task task = new Copier.Task(input, output, output, "copiers-" + protocol, protocol);

        // When: the first leaves in the middle
        int copied = copy(task, count / 2);
        copy(task, count - copied);

        // Then
        ClusterProcess.await("the copy")
                .untilAsserted(() -> assertThat(Visible.values(cluster, output, READ_COMMITTED))
                        .isEqualTo(Visible.values(cluster, input, READ_UNCOMMITTED)));
    }

    private int copy(Copier.Task task, int atLeast) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        int copied = 0;
        try (Copier copier = new Copier(cluster, task, atLeast, Map.of())) {
            while (copied < atLeast) {
                copied += copier.turn();
                assertThat(System.nanoTime()).as("%d copied", copied).isLessThan(deadlineNs);
            }
        }
        return copied;
    }

    @Test
    void whoLeavesATransactionOpenBlocksOthersForItsTimeoutAtMost() {
        // Given
        String topic = cluster.createTopic("left", PARTITIONS, nodes);
        Duration timeout = Duration.ofSeconds(2);
        long startNs = System.nanoTime();
        try (KafkaProducer<String, String> lazy = begun(topic, (int) timeout.toMillis());
                KafkaProducer<String, String> other = Clients.producer(cluster)) {
            sendToAll(lazy, topic, "left open");
            sendToAll(other, topic, "behind it");
            assertThat(Visible.values(cluster, topic, READ_COMMITTED)).isEmpty();

            // When
            awaitCommitted(topic, List.of("behind it"));

            // Then
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isBetween(timeout, timeout.plus(SLACK));
            assertThatThrownBy(lazy::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
    }
}
