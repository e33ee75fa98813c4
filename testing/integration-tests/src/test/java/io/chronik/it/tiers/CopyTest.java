package io.chronik.it.tiers;

import static io.chronik.it.node.Clients.get;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.Decision;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.server.TestCluster;
import io.chronik.server.extension.ControllerDecision;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Kafka's admin client moves the start of tiered partitions, on a node with a directory store.
@Tag("node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CopyTest {
    private static final int PARTITIONS = Soak.NIGHTLY ? 1_000 : 100;

    private final Path directory = TempDirs.create("chronik-it-copy");
    private final TestCluster cluster = new TestCluster(
            directory,
            1,
            "log.retention.check.interval.ms=100",
            "remote.log.manager.task.interval.ms=100",
            "chronik.storage.url=" + directory.resolve("store").toUri(),
            "chronik.storage.upload.interval.ms=100");
    private final Node address = new Address(cluster.port(1));
    private final Admin admin = Clients.admin(address);

    private record Address(int port) implements Node {
        @Override
        public boolean isChronik() {
            return true;
        }
    }

    @AfterAll
    void stop() {
        admin.close(Duration.ZERO);
        cluster.close();
        TempDirs.delete(directory);
    }

    @Test
    void deletedRecordsStayDeletedAfterARestart() {
        TopicPartition partition = offloaded("deleted");

        var deleted = get(requireNonNull(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(4)))
                .lowWatermarks()
                .get(partition)));
        cluster.stop(1);
        cluster.start(1);

        assertThat(deleted.lowWatermark()).isEqualTo(4);
        assertThat(offsets(partition)).containsExactly(4L, 5L, 6L, 7L, 8L, 9L);
    }

    @Test
    void totalRetentionRemovesRemoteRecords() {
        TopicPartition partition = offloaded("expired");

        alter(topic(partition), Map.of("retention.ms", "1"));

        eventually(() -> assertThat(offset(partition, OffsetSpec.earliest())).isEqualTo(10));
    }

    @Test
    void switchingOffWithDeletionLeavesTheLocalLog() {
        TopicPartition partition = offloaded("switched");

        alter(topic(partition), Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));

        eventually(() -> assertThat(offset(partition, OffsetSpec.earliest())).isEqualTo(10));
        produce(partition.topic(), 1, 2);
        assertThat(offsets(partition)).containsExactly(10L, 11L);
    }

    /// A leader of an earlier release would let held records expire in the store.
    @Test
    void aFillingDiskDropsUploadedRecordsButThoseOfQueuesOnlyAfterTheUpgrade() throws IOException {
        // Given
        FileStore disk = Files.getFileStore(directory);
        Assumptions.assumeTrue(disk.getUsableSpace() < disk.getTotalSpace() * 0.98, "the disk is not empty");
        setMetadataVersion(MetadataVersions.TIERS);
        TopicPartition held = create("dlq.held", 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        TopicPartition plain = create("plain", 1, Map.of());
        var letter =
                new DeadLetter(plain, 0, "workers", 1, "", System.currentTimeMillis(), 0, true, 0, Optional.empty());
        produce(held.topic(), 1, 10, letter.headersAfter(new Header[0]));
        eventually(() -> assertThat(offset(held, OffsetSpec.latestTiered())).isEqualTo(9));
        produce(plain.topic(), 1, 10);
        ConfigResource allNodes = new ConfigResource(ConfigResource.Type.BROKER, "");

        // When
        alter(allNodes, Map.of("chronik.storage.disk.percent", "1"));
        eventually(() -> assertThat(offset(plain, OffsetSpec.earliestLocal())).isEqualTo(10));
        eventually(() -> assertThat(
                        cluster.context(1).cluster().replicas().holds().report().stops())
                .isNotEmpty());

        // Then
        assertThat(offset(held, OffsetSpec.earliestLocal())).isZero();
        assertThat(offsets(plain)).hasSize(10);

        setMetadataVersion(MetadataVersions.FAULT_TOLERANCE);
        eventually(() -> assertThat(offset(held, OffsetSpec.earliestLocal())).isEqualTo(10));
        alter(allNodes, Map.of("chronik.storage.disk.percent", "100"));
        assertThat(offsets(held)).hasSize(10);
    }

    /// A new cluster has the newest version, and no request lowers it.
    private void setMetadataVersion(short version) {
        var change = new Command.SetFeature(MetadataVersions.FEATURE, version);
        get(ControllerDecision.here(
                cluster.context(1).cluster().metadata(), _ -> new Decision<>(List.of(change), true)));
    }

    @Test
    void manySmallPartitionsAreAllUploaded() {
        create("many", PARTITIONS, Map.of());
        Map<TopicPartition, OffsetSpec> all = new HashMap<>();
        for (int i = 0; i < PARTITIONS; i++) all.put(new TopicPartition("many", i), OffsetSpec.latestTiered());

        produce("many", PARTITIONS, 1);

        eventually(() -> assertThat(get(admin.listOffsets(all).all()).values()).allMatch(last -> last.offset() == 0));
    }

    private TopicPartition offloaded(String topic) {
        TopicPartition partition = create(topic, 1, Map.of("local.retention.ms", "1"));
        produce(topic, 1, 10);
        eventually(
                () -> assertThat(offset(partition, OffsetSpec.earliestLocal())).isEqualTo(10));
        return partition;
    }

    private TopicPartition create(String topic, int partitions, Map<String, String> more) {
        Map<String, String> configs = new HashMap<>(more);
        configs.put("remote.storage.enable", "true");
        get(admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                .all());
        return new TopicPartition(topic, 0);
    }

    private void produce(String topic, int partitions, int count, Header... headers) {
        try (var producer = Clients.producer(address)) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < partitions * count; i++)
                sent.add(producer.send(
                        new ProducerRecord<>(topic, i % partitions, (String) null, "v", List.of(headers))));
            sent.forEach(Clients::get);
        }
    }

    private List<Long> offsets(TopicPartition partition) {
        List<Long> offsets = new ArrayList<>();
        try (var consumer = Clients.consumer(address, "fetch.max.wait.ms", 50)) {
            Clients.readAll(consumer, partition.topic(), record -> offsets.add(record.offset()));
        }
        return offsets;
    }

    private long offset(TopicPartition partition, OffsetSpec spec) {
        return get(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition))
                .offset();
    }

    private static ConfigResource topic(TopicPartition partition) {
        return new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
    }

    private void alter(ConfigResource resource, Map<String, String> values) {
        Collection<AlterConfigOp> changes = values.entrySet().stream()
                .map(value ->
                        new AlterConfigOp(new ConfigEntry(value.getKey(), value.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        get(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(50)).untilAsserted(assertion);
    }
}
