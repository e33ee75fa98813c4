package io.chronik.links.node;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.link.LinkSpec;
import io.chronik.admin.link.LinkState;
import io.chronik.admin.link.LinkStatus;
import io.chronik.admin.link.Promotion;
import io.chronik.links.control.ControllerReports;
import io.chronik.protocol.NodeClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A link that copies nothing for longer than its source's `delete.retention.ms`.
@Tag("slow")
class MissedTombstoneTest {
    private static final String DOUBT = "partition 0 may have keys that the source has deleted";
    private static final List<String> TOPICS = List.of("erased", "overwritten");
    private static final Map<String, String> COMPACTED = Map.of(
            "cleanup.policy",
            "compact",
            "delete.retention.ms",
            "100",
            "segment.ms",
            "10",
            "min.cleanable.dirty.ratio",
            "0");

    @ParameterizedTest
    @ValueSource(strings = {"compact", "delete"})
    void onlyAMirrorThatWouldKeepADeletedKeyStops(String firstPolicy, @TempDir Path root) {
        try (LocalCluster source = new LocalCluster(root.resolve("source"), 1, "log.cleaner.backoff.ms=20");
                LocalCluster target = new LocalCluster(root.resolve("target"), 1)) {
            // Given
            for (String topic : TOPICS) {
                source.createTopic(topic, 1, COMPACTED);
                configure(source, topic, "cleanup.policy", firstPolicy);
                write(source, topic, "old");
            }
            target.links.create("link", LinkSpec.of(source.address(), Map.of()));
            for (String topic : TOPICS)
                eventually(() -> assertThat(values(target, topic)).containsExactly("old"));
            target.links.pause("link", List.of());
            target.links.status("link");
            for (String topic : TOPICS) {
                configure(source, topic, "cleanup.policy", "compact");
                write(source, topic, null);
            }
            write(source, "overwritten", "new");
            eventually(() -> {
                for (String topic : TOPICS) source.produce(topic, 1);
                assertThat(values(source, "erased")).isEmpty();
                assertThat(values(source, "overwritten")).containsExactly("new");
            });
            configure(source, "erased", "delete.retention.ms", "86400000");
            configure(source, "overwritten", "cleanup.policy", "delete");

            // When
            target.links.resume("link", List.of());

            // Then
            eventually(() -> assertThat(status(target, "erased").state()).isEqualTo(LinkState.FAILED));
            assertThat(status(target, "erased").toString()).contains("removed a tombstone", "at offset 0");
            eventually(() -> assertThat(values(target, "overwritten")).endsWith("new"));
            eventually(() -> assertThat(target.image().links().gapsEnds())
                    .as("comparisons that are due")
                    .hasSize(1));
            assertThat(status(target, "overwritten").state()).isEqualTo(LinkState.MIRRORING);

            // When it is resumed by a process that has not seen the gap
            target.restart();
            eventually(() -> target.links.resume("link", List.of()));

            // Then
            eventually(() -> assertThat(status(target, "erased").state()).isEqualTo(LinkState.FAILED));
            assertThat(fetchErrors(target, "erased")).containsKey(Errors.OFFSET_NOT_AVAILABLE);
            assertThat(target.links.status("link").toString()).contains("consumers cannot read it");

            // When
            Promotion forced = target.links.promote("link", List.of("erased"), true);

            // Then
            assertThat(forced.toString()).contains(DOUBT);
            assertThat(fetchErrors(target, "erased")).containsOnlyKeys(Errors.NONE);
        }
    }

    @Test
    void anOpenTransactionDoesNotDelayTheComparison(@TempDir Path root) {
        try (LocalCluster source = new LocalCluster(root.resolve("source"), 1, "log.cleaner.backoff.ms=20");
                LocalCluster target = new LocalCluster(root.resolve("target"), 1);
                var open = source.producer(Map.of("transactional.id", "open", "transaction.timeout.ms", 900_000))) {
            // Given
            mirrorOneValue(source, target);
            target.links.pause("link", List.of());
            target.links.status("link");
            write(source, "erased", null);
            eventually(() -> {
                source.produce("erased", 1);
                assertThat(values(source, "erased")).isEmpty();
            });
            open.initTransactions();
            open.beginTransaction();
            await(open.send(new ProducerRecord<>("erased", 0, "other", "undecided")));

            // When
            target.links.resume("link", List.of());

            // Then
            eventually(() -> assertThat(status(target, "erased").state()).isEqualTo(LinkState.FAILED));
        }
    }

    @Test
    void aPendingComparisonHoldsBackConsumersAndAPromotionThatSkipsTheRecords(@TempDir Path root) {
        try (LocalCluster source = new LocalCluster(root.resolve("source"), 1);
                LocalCluster target = new LocalCluster(root.resolve("target"), 1)) {
            // Given a comparison that does not become due
            mirrorOneValue(source, target);
            var id = new TopicIdPartition(
                    target.image().topic("erased").orElseThrow().id(), 0, "erased");
            var reports = new ControllerReports(
                    target.nodes().getFirst().context().cluster().metadata());
            await(reports.noteGaps(id, 1_000).toCompletableFuture());

            // When
            Promotion skipping = target.links.promote("link", List.of(), false, true);

            // Then
            assertThat(skipping.notPromoted().toString()).contains(DOUBT, "leave out --skip-verify");
            assertThat(status(target, "erased").cause().orElseThrow()).contains(DOUBT);
            assertThat(fetchErrors(target, "erased")).containsKey(Errors.OFFSET_NOT_AVAILABLE);

            // When it is promoted with a comparison
            eventually(() -> assertThat(
                            target.links.promote("link", List.of(), false).notPromoted())
                    .isEmpty());

            // Then
            assertThat(values(target, "erased")).containsExactly("old");
        }
    }

    @Test
    void theFirstCopyIsComparedIfTheLinkDoesNotFollowTheSourcesRetention(@TempDir Path root) {
        try (LocalCluster source = new LocalCluster(root.resolve("source"), 1, "log.cleaner.backoff.ms=20");
                LocalCluster target = new LocalCluster(root.resolve("target"), 1)) {
            // Given a source with gaps
            source.createTopic("erased", 1, COMPACTED);
            configure(source, "erased", "delete.retention.ms", "86400000");
            for (String value : List.of("first", "second", "third")) write(source, "erased", value);
            eventually(() -> {
                source.produce("erased", 1);
                assertThat(values(source, "erased")).containsExactly("third");
            });
            var wasWithheld = new AtomicBoolean();
            target.nodes().getFirst().context().cluster().metadata().addListener(delta -> {
                if (!delta.after().links().gapsEnds().isEmpty()) wasWithheld.set(true);
            });

            // When
            target.links.create("link", LinkSpec.of(source.address(), Map.of()).withSynced(Set.of()));

            // Then
            eventually(() -> assertThat(values(target, "erased")).containsExactly("third"));
            assertThat(wasWithheld).isTrue();
        }
    }

    private static void mirrorOneValue(LocalCluster source, LocalCluster target) {
        source.createTopic("erased", 1, COMPACTED);
        write(source, "erased", "old");
        target.links.create("link", LinkSpec.of(source.address(), Map.of()));
        eventually(() -> assertThat(values(target, "erased")).containsExactly("old"));
    }

    private static Map<Errors, Integer> fetchErrors(LocalCluster cluster, String topic) {
        var position = new FetchRequest.PartitionData(Uuid.ZERO_UUID, 0, -1, 1_000, Optional.empty());
        var fetch = FetchRequest.Builder.forConsumer((short) 12, 0, 0, Map.of(new TopicPartition(topic, 0), position));
        try (NodeClient nodes = new NodeClient(cluster.properties())) {
            return nodes.send(await(cluster.admin.describeCluster().controller()), fetch, FetchResponse.class)
                    .errorCounts();
        }
    }

    private static void configure(LocalCluster cluster, String topic, String name, String value) {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        await(cluster.admin
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all());
    }

    private static LinkStatus.Topic status(LocalCluster target, String topic) {
        return target.links.status("link").topics().get(TOPICS.indexOf(topic));
    }

    private static void write(LocalCluster cluster, String topic, @Nullable String value) {
        try (var producer = cluster.producer(Map.of("enable.idempotence", false))) {
            await(producer.send(new ProducerRecord<>(topic, 0, "customer", value)));
        }
    }

    private static List<String> values(LocalCluster cluster, String topic) {
        long endOffset = cluster.endOffset(topic);
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        Map<String, Object> properties = cluster.properties();
        properties.put("fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            while (consumer.position(partition) < endOffset) {
                for (var record : consumer.poll(Duration.ofMillis(100)))
                    if (record.key().equals("customer")) values.add(String.valueOf(record.value()));
            }
        }
        return values;
    }
}
