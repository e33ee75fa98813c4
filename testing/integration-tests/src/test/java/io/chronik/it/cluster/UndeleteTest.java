package io.chronik.it.cluster;

import static io.chronik.it.cluster.ClusterProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.cluster.TopicDetails;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.trash.TrashClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of the manual page against three nodes, of which one is down during the deletion and the restore.
class UndeleteTest extends ClusterTestBase {
    private static final String ORDERS = "orders";
    private static final int RECORDS = 300;

    @Override
    protected void setUp(NodeProcess node) {
        node.set("auto.create.topics.enable", "false")
                .set("offsets.topic.num.partitions", "3")
                .set("transaction.state.log.num.partitions", "3");
    }

    @Test
    void aDeletedTopicComesBackWithItsRecordsSettingsOffsetsAndTransactions(@TempDir Path directory) {
        Admin admin = cluster.admin();
        try (ManualPage page = ManualPage.of("operations/undelete.md", directory);
                var committing = Clients.producer(cluster, "transactional.id", "committing");
                var aborting = Clients.producer(cluster, "transactional.id", "aborting")) {
            // Given records, an offset and two open transactions
            List<String> expected = new ArrayList<>(createOrders());
            commit(ORDERS, 42);
            writeInTransaction(committing, "committed");
            writeInTransaction(aborting, "aborted");
            expected.add("committed");
            int down = cluster.others(cluster.raftLeader()).getFirst();
            cluster.node(down).kill();
            page.environment(
                    "CHRONIK_BOOTSTRAP", cluster.node(cluster.raftLeader()).bootstrap());

            // When the topic is deleted, the transactions end, and it is restored
            page.runAsShown("delete orders");
            await("the topic is gone")
                    .until(() -> !Clients.get(admin.listTopics().names()).contains(ORDERS));
            await("the offset is gone").until(() -> offsets().isEmpty());
            committing.commitTransaction();
            aborting.abortTransaction();
            page.runAsShown("topic trash");
            long startNs = System.nanoTime();
            page.runAsShown("restore orders");
            long commandMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);

            // Then
            await("the offsets are back")
                    .untilAsserted(() -> assertThat(offsets()).isEqualTo(Map.of(ORDERS, 42L)));
            assertThat(committedValues(ORDERS)).containsExactlyInAnyOrderElementsOf(expected);
            System.out.printf(
                    "restore: the command took %d ms; all records were read after %d ms%n",
                    commandMs, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
            assertThat(TopicDetails.settings(admin, ORDERS))
                    .contains(new TopicDetails.Setting("retention.ms", "123456789", "DYNAMIC_TOPIC_CONFIG"));

            // When the name is reused, and the old topic is restored beside it
            Clients.get(admin.deleteTopics(List.of(ORDERS)).all());
            Clients.get(admin.createTopics(List.of(new NewTopic(ORDERS, 1, (short) 2)))
                    .all());
            await("the new topic has no offset").until(() -> offsets().isEmpty());
            commit(ORDERS, 7);
            page.runAsShown("--as orders-old");
            cluster.start(List.of(down));

            // Then
            cluster.awaitInSync("orders-old");
            await("the offsets are back")
                    .untilAsserted(() -> assertThat(offsets()).isEqualTo(Map.of(ORDERS, 7L, "orders-old", 42L)));
            assertThat(committedValues("orders-old")).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(cluster.node(down).dataDir().resolve("quarantine")).isEmptyDirectory();

            page.run("--purge");
            page.run("protection=true");
            page.runAsShown("delete orders-old", 1);
            page.assertEveryCommandCovered();
            await("only the protected topic is left")
                    .until(() -> Clients.get(admin.listTopics().names()).equals(Set.of("orders-old")));
            await("the purged topic's offset is gone").until(() -> offsets().equals(Map.of("orders-old", 42L)));
            try (ExtensionClient client = new ExtensionClient(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                await("the trash is empty")
                        .until(() -> new TrashClient(client).names().isEmpty());
            }
        }
    }

    private List<String> createOrders() {
        NewTopic topic = new NewTopic(ORDERS, 3, (short) 3).configs(Map.of("retention.ms", "123456789"));
        Clients.get(cluster.admin().createTopics(List.of(topic)).all());
        cluster.awaitInSync(ORDERS);
        List<String> values =
                IntStream.range(0, RECORDS).mapToObj(i -> "order " + i).toList();
        try (var producer = Clients.producer(cluster)) {
            values.stream()
                    .map(value -> producer.send(new ProducerRecord<>(ORDERS, value, value)))
                    .toList()
                    .forEach(Clients::get);
        }
        return values;
    }

    private static void writeInTransaction(KafkaProducer<String, String> producer, String value) {
        producer.initTransactions();
        producer.beginTransaction();
        Clients.get(producer.send(new ProducerRecord<>(ORDERS, 0, null, value)));
    }

    private void commit(String topic, long offset) {
        var offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset));
        await("the offset is committed")
                .untilAsserted(() -> Clients.get(cluster.admin()
                        .alterConsumerGroupOffsets("billing", offsets)
                        .all()));
    }

    private Map<String, Long> offsets() {
        return Clients.get(cluster.admin().listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata())
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        entry -> entry.getKey().topic(),
                        entry -> entry.getValue().offset()));
    }

    /// Waits for the committed transaction's record, which is readable once both markers are committed.
    private List<String> committedValues(String topic) {
        try (var consumer = Clients.consumer(cluster, "isolation.level", "read_committed", "fetch.max.wait.ms", 20)) {
            consumer.assign(IntStream.range(0, 3)
                    .mapToObj(index -> new TopicPartition(topic, index))
                    .toList());
            List<String> values = new ArrayList<>();
            Clients.poll(consumer, RECORDS + 1).forEach(record -> values.add(record.value()));
            TopicPartition first = new TopicPartition(topic, 0);
            long end = Clients.get(cluster.admin()
                            .listOffsets(Map.of(first, OffsetSpec.latest()))
                            .partitionResult(first))
                    .offset();
            await("no transaction is open")
                    .until(() -> consumer.endOffsets(List.of(first)).containsValue(end));
            Clients.readOn(consumer, record -> values.add(record.value()));
            return values;
        }
    }
}
