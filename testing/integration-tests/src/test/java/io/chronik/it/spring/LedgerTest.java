package io.chronik.it.spring;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import io.chronik.it.transactions.Visible;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A transactional listener of Spring Kafka books transfers between accounts, while it and the nodes are killed in
/// turn.
@Tag("ecosystem")
class LedgerTest {
    private static final int NODES = 3;
    private static final int PARTITIONS = 3;
    private static final int ACCOUNTS = 50;
    private static final int TRANSFERS = 2_000;
    private static final int KILLS = 6;

    private final Path directory = TempDirs.create("chronik-it-spring");
    private final List<String> expected = new ArrayList<>();

    @Test
    void eachTransferIsBookedOnce() {
        OtherClients.install("spring");
        try (ClusterProcess cluster = ClusterProcess.of(NODES, directory).start()) {
            cluster.awaitHealthy(NODES);
            String transfers = cluster.createTopic("transfers", PARTITIONS, NODES);
            String entries = cluster.createTopic("entries", PARTITIONS, NODES);
            write(cluster, transfers);
            try (Service ledger = ledger(cluster, transfers, entries)) {
                ledger.start();
                for (int kill = 0; kill < KILLS; kill++) {
                    awaitEntries(expected.size() * (kill + 1) / (KILLS + 1), cluster, entries, ledger);
                    if (kill % 2 == 0) {
                        ledger.kill();
                        ledger.start();
                    } else {
                        int node = kill / 2 % NODES + 1;
                        cluster.node(node).kill();
                        cluster.start(List.of(node));
                        cluster.awaitHealthy(NODES);
                    }
                }
                awaitEntries(expected.size(), cluster, entries, ledger);
                ledger.stop();
            }
            assertThat(entries(cluster, entries, READ_COMMITTED))
                    .isEqualTo(expected.stream().sorted().toList());
            assertThat(entries(cluster, entries, READ_UNCOMMITTED))
                    .as("with what was aborted")
                    .hasSizeGreaterThan(expected.size());
        }
        TempDirs.delete(directory);
    }

    private void write(ClusterProcess cluster, String topic) {
        SplittableRandom random = new SplittableRandom(1);
        try (KafkaProducer<String, String> producer = Clients.producer(cluster)) {
            for (int number = 0; number < TRANSFERS; number++) {
                String payer = "account-" + random.nextInt(ACCOUNTS);
                String payee = "account-" + random.nextInt(ACCOUNTS);
                int amount = random.nextInt(1, 1_000);
                var _ = producer.send(new ProducerRecord<>(
                        topic,
                        number % PARTITIONS,
                        null,
                        String.join(" ", "t" + number, payer, payee, Integer.toString(amount))));
                expected.add(payer + " t" + number + " -" + amount);
                expected.add(payee + " t" + number + " " + amount);
            }
        }
    }

    private Service ledger(ClusterProcess cluster, String transfers, String entries) {
        return Service.java(
                directory.resolve("ledger.log"),
                OtherClients.classPath("spring"),
                OtherClients.SCRIPTS.resolve("spring/Ledger.java").toString(),
                cluster.bootstrap(),
                transfers,
                entries);
    }

    /// `account transfer amount` of each, sorted.
    private static List<String> entries(ClusterProcess cluster, String topic, IsolationLevel isolation) {
        List<String> entries = new ArrayList<>();
        Visible.read(cluster, topic, isolation, record -> entries.add(record.key() + " " + record.value()));
        entries.sort(null);
        return entries;
    }

    private static void awaitEntries(int atLeast, ClusterProcess cluster, String topic, Service ledger) {
        ClusterProcess.await(atLeast + " entries")
                .atMost(Deadline.after(Duration.ofMinutes(3)))
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(entries(cluster, topic, READ_COMMITTED))
                        .as(ledger::tail)
                        .hasSizeGreaterThanOrEqualTo(atLeast));
    }
}
