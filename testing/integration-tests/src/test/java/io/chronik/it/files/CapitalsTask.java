package io.chronik.it.files;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.transactions.Visible;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;

/// The task for transactional clients: copy each record of a topic to another topic exactly once, in upper case.
/// Some input records belong to aborted transactions, and the clients abort some of their own.
final class CapitalsTask {
    private static final int PARTITIONS = 3;
    private static final int COUNT = 3_000;
    private static final int IN_EACH_TRANSACTION = 150;

    private final Node node;
    private final String source;
    private final String target;

    /// `name` is one that no other task on this node has.
    CapitalsTask(Node node, String name) {
        this.node = node;
        this.source = name + "-source";
        this.target = name + "-target";
    }

    /// `program` takes the bootstrap address, both topics, and after how many records it may stop; it prints how many
    /// it has done. A second one goes on where the first has stopped.
    void isDoneBy(List<String> program) {
        write();
        int half = run(program, COUNT / 2);
        int rest = run(program, COUNT - half);
        assertThat(half + rest).isEqualTo(COUNT);

        List<List<String>> expected = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> IntStream.range(0, COUNT)
                        .filter(number -> number % PARTITIONS == partition)
                        .mapToObj(number -> "RECORD " + number)
                        .toList())
                .toList();
        Awaitility.await("the transformed records")
                .untilAsserted(() ->
                        assertThat(Visible.values(node, target, READ_COMMITTED)).isEqualTo(expected));
        assertThat(Visible.values(node, target, READ_UNCOMMITTED))
                .as("with what was aborted")
                .isNotEqualTo(expected);
    }

    private void write() {
        try (Admin admin = Clients.admin(node);
                KafkaProducer<String, String> producer = Clients.producer(node, "transactional.id", source)) {
            Clients.get(admin.createTopics(List.of(
                            new NewTopic(source, PARTITIONS, (short) 1), new NewTopic(target, PARTITIONS, (short) 1)))
                    .all());
            producer.initTransactions();
            for (int first = 0; first < COUNT; first += IN_EACH_TRANSACTION) {
                send(producer, "aborted", first);
                producer.flush();
                producer.abortTransaction();
                send(producer, "record", first);
                producer.commitTransaction();
            }
        }
    }

    private void send(KafkaProducer<String, String> producer, String word, int first) {
        producer.beginTransaction();
        for (int number = first; number < first + IN_EACH_TRANSACTION; number++) {
            var _ = producer.send(new ProducerRecord<>(source, number % PARTITIONS, null, word + " " + number));
        }
    }

    private int run(List<String> program, int count) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(node.bootstrap(), source, target, Integer.toString(count)));
        return Integer.parseInt(
                Command.run(Deadline.get(), command).expectSuccess().out().strip());
    }
}
