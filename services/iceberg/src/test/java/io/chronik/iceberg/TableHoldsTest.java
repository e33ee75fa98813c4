package io.chronik.iceberg;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.iceberg.message.IcebergRequest;
import io.chronik.iceberg.message.TableStatus;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records that a real node has in its log, but not yet in its table.
@Tag("slow")
class TableHoldsTest {
    @Test
    void retentionWaitsForTheTableAlsoAfterARestart(@TempDir Path directory) throws Exception {
        try (var cluster = new TestCluster(
                directory,
                1,
                "log.retention.check.interval.ms=100",
                "log.initial.task.delay.ms=0",
                "chronik.sql.nice=0",
                "chronik.storage.url=" + directory.resolve("store").toUri())) {
            // Given
            cluster.createTopic("t", 1, Map.of(TableSettings.ENABLE, "true", "retention.ms", "1"));
            produce(cluster, "t");
            eventually(() -> assertThat(startOffset(cluster, "t")).isOne());

            // When
            set(cluster, "chronik.iceberg.mode", "latest");
            eventually(() -> assertThat(cluster.context(1).node().health().findings())
                    .anyMatch(finding -> finding.contains("is stopped")));
            produce(cluster, "t");
            cluster.stop(1);
            cluster.start(1);
            cluster.createTopic("unheld", 1, Map.of("retention.ms", "1"));
            for (long end : List.of(1L, 2L, 3L)) {
                produce(cluster, "unheld");
                eventually(() -> assertThat(startOffset(cluster, "unheld")).isEqualTo(end));
            }

            // Then
            assertThat(startOffset(cluster, "t")).isOne();
            set(cluster, "chronik.iceberg.mode", "append");
            eventually(() -> assertThat(startOffset(cluster, "t")).isEqualTo(2));
            eventually(() -> assertThat(status(cluster).rows()).isEqualTo(2));
            assertThat(status(cluster).missedOffsets()).isZero();
        }
    }

    @Test
    void aPurgeTakesPendingRecordsOrWarnsOfThem(@TempDir Path directory) throws Exception {
        try (var cluster = new TestCluster(
                        directory,
                        1,
                        "chronik.sql.nice=0",
                        "chronik.storage.url=" + directory.resolve("store").toUri());
                var open = cluster.producer(Map.of("transactional.id", "open"))) {
            cluster.createTopic("t", 1, Map.of(TableSettings.ENABLE, "true"));
            produce(cluster, "t");
            eventually(() -> assertThat(status(cluster).rows()).isOne());

            produce(cluster, "t");
            assertThat(purge(cluster)).isEmpty();
            assertThat(status(cluster).lagOffsets()).contains(0L);
            assertThat(status(cluster).rows()).isZero();

            open.initTransactions();
            open.beginTransaction();
            open.send(new ProducerRecord<>("t", "{}")).get();
            produce(cluster, "t");
            assertThat(purge(cluster)).anyMatch(warning -> warning.contains("behind"));

            set(cluster, TableSettings.ENABLE, "false");
            cluster.stop(1);
            cluster.start(1);
            assertThat(purge(cluster)).anyMatch(warning -> warning.contains("behind"));
        }
    }

    private static List<String> purge(TestCluster cluster) {
        try (var client = new ExtensionClient(cluster.properties(), IcebergRequest.CHANGE_TIMEOUT_MS)) {
            return client.send(
                            IcebergRequest.EXTENSION,
                            new IcebergRequest.PurgeRows("t", Optional.empty(), Optional.of("k")))
                    .warnings();
        }
    }

    private static void produce(TestCluster cluster, String topic) throws Exception {
        try (var producer = cluster.producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, 0, 1_000L, "k", "{}")).get();
        }
    }

    private static long startOffset(TestCluster cluster, String topic) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return cluster.admin()
                .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static void set(TestCluster cluster, String name, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "t"), List.of(change)))
                .all()
                .get();
    }

    private static TableStatus status(TestCluster cluster) {
        try (var client = new ExtensionClient(cluster.properties())) {
            return client.send(IcebergRequest.EXTENSION, new IcebergRequest.DescribeTables(Optional.of("t")))
                    .tables()
                    .getFirst();
        }
    }
}
