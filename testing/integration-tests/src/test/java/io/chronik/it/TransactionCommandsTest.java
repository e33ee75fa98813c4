package io.chronik.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.transaction.TransactionAborter;
import io.chronik.admin.transaction.TransactionStart;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `chronik transactions` against a node, with transactions of the official client.
@Tag("node")
class TransactionCommandsTest {
    private static final Node NODE = Nodes.shared();
    private static final String LAG = "kafka_cluster_partition_laststableoffsetlag{partition=\"0\",topic=\"hanging\"}";
    private static final String AGE = "chronik_last_stable_offset_age_seconds{topic=\"hanging\"}";

    @Test
    void openTransactionIsListedDescribedAndAborted() {
        // Given: one that has written a record, and two records behind it that nobody decides about
        chronik("topic create cli-txn").expectSuccess();
        try (var producer = begun(NODE, "cli-txn-1", "cli-txn");
                var other = Clients.producer(NODE)) {
            Clients.get(other.send(new ProducerRecord<>("cli-txn", "behind")));
            Clients.get(other.send(new ProducerRecord<>("cli-txn", "behind")));

            // When
            String listed =
                    chronik("transactions list cli-txn-.*").expectSuccess().out();
            String described =
                    chronik("transactions describe cli-txn-1").expectSuccess().out();

            // Then
            assertThat(listed.lines().skip(1))
                    .singleElement()
                    .asString()
                    .containsPattern("^cli-txn-1 +Ongoing +[0-9]+ +20[^ ]+Z +[0-9]+s +3 +cli-txn:0@0$");
            assertThat(described)
                    .containsPattern("STATE +Ongoing\n")
                    .containsPattern("TIMEOUT +1m0s\n")
                    .containsPattern("cli-txn +0 +0 +3\n");
            assertThat(chronik("transactions list --state ongoing --older-than 1h")
                            .out())
                    .doesNotContain("cli-txn-1");

            // When
            assertThat(chronik("transactions abort cli-txn-1 --dry-run")
                            .expectSuccess()
                            .out())
                    .contains("would be aborted");
            assertThat(chronik("transactions list -o json cli-txn-1").out()).contains("\"blockedRecords\":3");
            assertThat(chronik("transactions abort cli-txn-1").expectSuccess().out())
                    .isEqualTo("TRANSACTION  STATUS\ncli-txn-1    ok\n");

            // Then
            assertThat(chronik("transactions list -o json cli-txn-1").out())
                    .contains("\"blockedRecords\":0")
                    .doesNotContain("Ongoing");
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
        }
    }

    @Test
    void onlyWhatIsOpenIsAborted() {
        chronik("topic create cli-txn-none").expectSuccess();
        try (var producer = begun(NODE, "cli-txn-done", "cli-txn-none")) {
            assertThat(complaint("transactions abort --hanging cli-txn-none:0@0"))
                    .contains("the transaction is not hanging; abort it by its transactional ID, cli-txn-done");
            producer.commitTransaction();
        }
        assertThat(complaint("transactions abort cli-txn-done")).contains("INVALID_TXN_STATE", "no open transaction");
        assertThat(complaint("transactions abort cli-txn-don"))
                .startsWith("transaction cli-txn-don does not exist; did you mean cli-txn-done");
        assertThat(complaint("transactions describe cli-txn-don"))
                .startsWith("transaction cli-txn-don does not exist;");
        assertThat(complaint("transactions abort --hanging cli-txn-none:0@0")).contains("no open transaction starts");
        assertThat(complaint("transactions abort --hanging cli-txn-none:7@0")).contains("has no partition 7");
        assertThat(chronik("transactions abort").exitCode()).isEqualTo(2);
        assertThat(chronik("transactions abort --hanging cli-txn-none:0").exitCode())
                .isEqualTo(2);
    }

    @Test
    void transactionThatNoCoordinatorKnowsIsFoundAndAborted() {
        // The node is one of its own: all its coordinators lose all they know.
        Path directory = TempDirs.create("chronik-it-hanging");
        try (NodeProcess node = Nodes.quick(NodeProcess.in(directory)).start();
                var producer = begun(node, "lost", "hanging");
                var admin = Clients.admin(node)) {
            assertThat(chronik(node, "transactions list --state hanging").out().lines())
                    .hasSize(1);

            // When
            Clients.get(admin.deleteTopics(List.of("__transaction_state")).all());

            // Then
            assertThat(chronik(node, "transactions list")
                            .expectSuccess()
                            .out()
                            .lines()
                            .skip(1))
                    .singleElement()
                    .asString()
                    .containsPattern("^- +Hanging +[0-9]+ +20[^ ]+Z +[0-9]+s +1 +hanging:0@0$");
            assertThat(metrics(node)).contains(LAG + " 1.0").doesNotContain(AGE + " 0.0");
            var doubting = new TransactionAborter(admin, 10_000, false);
            assertThatThrownBy(doubting.hanging(new TransactionStart("hanging", 0, 0), () -> false)::get)
                    .hasMessageContaining("no coordinator has listed its producer");

            // When
            assertThat(chronik(node, "transactions abort --hanging hanging:0@0")
                            .expectSuccess()
                            .out())
                    .contains("hanging:0@0  ok");

            // Then
            assertThat(chronik(node, "transactions list").out().lines()).hasSize(1);
            assertThat(metrics(node)).contains(LAG + " 0.0", AGE + " 0.0");
            producer.close(Duration.ZERO);
        } finally {
            TempDirs.delete(directory);
        }
    }

    private static Stream<String> metrics(Node node) {
        return Pages.get(Node.HOST + ":" + (node.port() + 2), "/metrics").body().lines();
    }

    private static KafkaProducer<String, String> begun(Node node, String id, String topic) {
        KafkaProducer<String, String> producer = Clients.producer(node, "transactional.id", id);
        producer.initTransactions();
        producer.beginTransaction();
        Clients.get(producer.send(new ProducerRecord<>(topic, "undecided")));
        return producer;
    }

    /// The one line on stderr of a command that fails.
    private static String complaint(String line) {
        Command.Result result = chronik(line);
        assertThat(result.exitCode()).as(line).isEqualTo(1);
        assertThat(result.err().lines()).as(line).singleElement().asString().startsWith("chronik: ");
        return result.err().strip().substring("chronik: ".length());
    }

    private static Command.Result chronik(String line) {
        return chronik(NODE, line);
    }

    private static Command.Result chronik(Node node, String line) {
        return Cli.run(node, line.split(" "));
    }
}
