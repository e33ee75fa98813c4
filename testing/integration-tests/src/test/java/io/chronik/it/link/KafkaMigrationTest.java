package io.chronik.it.link;

import static io.chronik.it.cluster.ClusterProcess.await;
import static io.chronik.it.link.ShopLoad.CLICKS;
import static io.chronik.it.link.ShopLoad.ORDERS;
import static io.chronik.it.link.ShopLoad.PROFILES;
import static io.chronik.it.link.TopicContents.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Follows the steps of `docs/migration.md` from one real Kafka broker to one node, while producers run.
@Tag("tools")
@Order(3) // One of the longest.
class KafkaMigrationTest {

    private final Path directory = TempDirs.create("chronik-it-migration");
    private final ShopLoad.Outcomes outcomes = new ShopLoad.Outcomes();
    private final BillingGroup billing = new BillingGroup(ORDERS);

    @Test
    void aRunningKafkaMovesWithItsOffsets() throws IOException {
        try (KafkaCluster kafka = new KafkaCluster(1, directory.resolve("kafka"));
                NodeProcess node = Nodes.quick(NodeProcess.in(directory.resolve("node")));
                ManualPage page = ManualPage.of("migration.md", directory)) {
            node.start();
            page.replace("kafka-1:9092", kafka.bootstrap()).environment("CHRONIK_BOOTSTRAP", node.bootstrap());
            Files.writeString(directory.resolve("source.properties"), "client.id=mirror\r\nacks=all\r\n");
            Clients.get(kafka.awaitHealthy()
                    .admin()
                    .createTopics(ShopLoad.topics(1))
                    .all());
            try (ShopLoad load = new ShopLoad(kafka, outcomes)) {
                prepareHistory(kafka);
                mirror(page, kafka, node);
                load.stop();
            }
            page.runAsShown("chronik link promote old");

            TopicContents.assertMirrored(kafka, node, ORDERS);
            TopicContents.assertMirrored(kafka, node, CLICKS);
            TopicContents.assertMirroredAndCompacted(kafka, node, PROFILES);
            assertApplicationsContinue(node);
            page.run("chronik link delete old");
            page.exempt("primary-1:9092", "DisasterRecoveryTest runs it")
                    .exempt("standby-1:9092", "DisasterRecoveryTest runs it")
                    .assertEveryCommandCovered();
        }
        TempDirs.delete(directory);
    }

    /// Gives the source aborts, gaps, a log start offset above zero and a group, before the link exists.
    private void prepareHistory(KafkaCluster kafka) {
        billing.consume(kafka, () -> billing.count() >= 20);
        await("aborts and compaction")
                .until(() -> !outcomes.aborted().isEmpty()
                        && TopicContents.read(kafka, PROFILES, COMMITTED).hasGaps());
        deleteClicks(kafka, 3);
    }

    private void mirror(ManualPage page, KafkaCluster kafka, NodeProcess node) throws IOException {
        LinkCommands chronik = new LinkCommands(node);
        assertThat(page.runAsShown("--dry-run").err()).contains("acks");
        assertThat(chronik.json("topic list")).isEmpty();
        page.runAsShown("--throttle 50MB");
        chronik.awaitTopic(
                "old", CLICKS, topic -> topic.at("/partitions/0/endOffset").asLong() > 7);
        deleteClicks(kafka, 7);
        chronik.awaitTopic("old", ORDERS, topic -> topic.has("lagRecords") && topic.has("lagSeconds"));
        await("a status without passing problems").untilAsserted(() -> page.runAsShown("chronik link status old"));
        page.run("chronik link pause old");
        page.runAsShown("chronik link verify old");

        assertThat(chronik.run("topic list").out()).containsPattern("orders +3 +1 +old");
        assertThat(chronik.run("topic describe orders").out()).contains("read-only mirror of link old");
        Path line = Files.writeString(directory.resolve("line"), "too early\n");
        assertThat(chronik.run("produce orders -f " + line).err()).contains("mirror of link old");
    }

    private static void deleteClicks(KafkaCluster kafka, long before) {
        Clients.get(kafka.admin()
                .deleteRecords(Map.of(new TopicPartition(CLICKS, 0), RecordsToDelete.beforeOffset(before)))
                .all());
    }

    /// The producers keep their transactional ids, and the group gets every committed order once.
    private void assertApplicationsContinue(NodeProcess node) {
        int before = outcomes.committed().size();
        try (ShopLoad load = new ShopLoad(node, outcomes)) {
            await("orders after the promotion").until(() -> outcomes.committed().size() >= before + 50);
            load.stop();
        }
        await("the last transaction markers")
                .untilAsserted(() -> assertThat(
                                TopicContents.read(node, ORDERS, COMMITTED).values())
                        .containsAll(outcomes.committed()));
        TopicContents orders = TopicContents.read(node, ORDERS, COMMITTED);
        assertThat(orders.values()).doesNotHaveDuplicates().doesNotContainAnyElementsOf(outcomes.aborted());
        billing.consume(node, () -> billing.count() >= orders.records().size());
        assertThat(billing.received()).isEqualTo(orders.records());
    }
}
