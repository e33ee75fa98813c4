package io.chronik.it.cluster;

import static io.chronik.it.cluster.ClusterProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.ShareGroupDetails;
import io.chronik.admin.share.ShareGroupLookup;
import io.chronik.admin.share.ShareGroupReader;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.extension.ExtensionClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// What an operator sees of a share group on three nodes.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QueueOperationsTest extends ClusterTestBase {
    private static final long HOUR_MS = 3_600_000;

    @Override
    protected void setUp(NodeProcess node) {
        node.set("share.coordinator.state.topic.num.partitions", "3");
    }

    @Override
    protected boolean isShared() {
        return true;
    }

    @Test
    @Order(1)
    void theManualsCommandsWork(@TempDir Path directory) {
        try (ManualPage page = ManualPage.of("queues.md", directory)) {
            // One node, so that each command sees the changes of the one before.
            page.environment("CHRONIK_BOOTSTRAP", cluster.node(1).bootstrap());
            page.run("create jobs");
            cluster.awaitInSync("jobs");
            page.runAsShown("resize");
            assertThat(page.run("-n 2").out()).isEqualTo("resize\nthumbnail\n");
            awaitGroup("workers", group -> assertThat(group.totalLag()).isEqualTo(1));
            page.replace("OLDEST-AGE      4s", "OLDEST-AGE ...");
            assertThat(page.runAsShown("describe workers").out()).containsPattern("WAITING +1\nIN-FLIGHT +0\n");

            page.replace("backoff.ms=60000", "backoff.ms=600000 -c chronik.share.retry.backoff.max.ms=600000");
            page.run("backoff.ms");
            page.runAsShown("--ack release");
            page.run("delay.enable");
            page.run("--delay 2h");
            page.run("create dlq.jobs");
            page.run("topic.name=dlq.jobs");
            page.run("echo corrupt");
            assertThat(page.run("--ack reject").out()).isEqualTo("corrupt\n");

            awaitGroup("workers", group -> assertThat(group.records()).isEqualTo(new QueueCounts(0, 0, 1, 1, 0, 0, 1)));
            assertThat(page.runAsShown("describe workers").out()).containsPattern("jobs +0 +2 +2 +0 +0 +1 +1 +1 ");
            await("the metrics")
                    .untilAsserted(() -> assertThat(metrics())
                            .contains(
                                    "chronik_share_records{group=\"workers\",state=\"delayed\",topic=\"jobs\"} 1.0",
                                    "chronik_share_lag{group=\"workers\",topic=\"jobs\"} 2.0",
                                    "chronik_share_members{group=\"workers\"} 0.0",
                                    "chronik_share_outcomes_total{group=\"workers\",outcome=\"accepted\"} 2.0"));

            page.runAsShown("group reset");
            awaitGroup("workers", group -> assertThat(group.totalLag()).isEqualTo(5));
            page.run("group delete");
            page.assertEveryCommandCovered();
        }
    }

    /// Unit tests show the parts: `DueSinceTest`, `ShareGroupReaderTest` and `QueueStatusReaderTest`.
    @Test
    @Order(2)
    @Tag("nightly")
    void theFiguresNeedNoConsumerNameWhoHoldsARecordAndSayWhenTheLeaderIsGone() {
        // Given a record of an hour ago, and a group that no consumer has joined
        String topic = cluster.createTopic("held", 1, 1);
        try (var producer = Clients.producer(cluster)) {
            Clients.get(producer.send(new ProducerRecord<>(topic, 0, System.currentTimeMillis() - HOUR_MS, "k", "v")));
        }
        Clients.get(cluster.admin()
                .alterShareGroupOffsets("holders", Map.of(new TopicPartition(topic, 0), 0L))
                .all());
        awaitGroup("holders", idle -> {
            assertThat(idle.records()).isEqualTo(new QueueCounts(1, 0, 0, 0, 0, 0, 0));
            assertThat(idle.lagSeconds()).isBetween(3_600L, 4_000L);
        });

        // When a consumer fetches it
        Map<String, Object> config =
                Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", "holders", "client.id", "slow-worker");
        try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            await("the record arrives")
                    .pollInSameThread()
                    .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());

            // Then
            awaitGroup("holders", busy -> {
                assertThat(busy.records()).isEqualTo(new QueueCounts(0, 1, 0, 0, 0, 0, 0));
                assertThat(busy.partitions().getFirst().holds()).singleElement().satisfies(hold -> {
                    assertThat(hold.clientId()).isEqualTo("slow-worker");
                    assertThat(hold.deliveryCount()).isEqualTo(1);
                    assertThat(hold.expiresMs()).isGreaterThan(System.currentTimeMillis());
                });
            });
        }

        // When its only replica is gone
        cluster.node(cluster.leaderOf(topic, 0)).kill();

        // Then
        awaitGroup("holders", lost -> {
            assertThat(lost.partitions())
                    .singleElement()
                    .satisfies(row -> assertThat(row.error()).contains("no leader"));
            assertThat(lost.records()).isNull();
        });
        await("the metrics say so")
                .untilAsserted(() -> assertThat(metrics())
                        .contains("chronik_share_unavailable_partitions{group=\"holders\",topic=\"" + topic + "\"} 1.0")
                        .doesNotContain("chronik_share_lag{group=\"holders\""));
    }

    private void awaitGroup(String group, Consumer<ShareGroupDetails> check) {
        Map<String, Object> properties = Map.of("bootstrap.servers", cluster.bootstrap());
        try (NodeClient nodeClient = new NodeClient(properties);
                ExtensionClient extensions = new ExtensionClient(properties)) {
            ShareGroupReader reader = new ShareGroupReader(nodeClient, extensions);
            await("the figures of " + group)
                    .pollInSameThread()
                    .ignoreException(Failure.class)
                    .untilAsserted(() ->
                            check.accept(reader.details(List.of(ShareGroupLookup.named(cluster.admin(), group)), 10)
                                    .getFirst()));
        }
    }

    private String metrics() {
        return cluster.ids().stream()
                .map(cluster::node)
                .filter(NodeProcess::isAlive)
                .map(node -> Pages.get(node.httpAddress(), "/metrics").body())
                .collect(Collectors.joining());
    }
}
