package io.chronik.it.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.admin.scan.ClusterSource;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.TempDirs;
import io.chronik.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/// Each topic has three batches of one record, and the second is harmed while the nodes run.
/// Node 1 has a wrong default retention.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ScrubTest {
    private final ClusterProcess cluster = ClusterProcess.of(
            3,
            TempDirs.create("chronik-it-scrub"),
            new LoopbackNetwork(),
            node -> node.set("log.retention.check.interval.ms", "500")
                    .set(
                            "chronik.storage.url",
                            node.directory().resolveSibling("store").toUri().toString()));

    @BeforeAll
    void start() {
        cluster.node(1).set("log.retention.ms", "1");
        cluster.start().awaitHealthy(3);
    }

    @AfterAll
    void stop() {
        cluster.close();
        cluster.delete();
    }

    @Test
    void damageThatNobodyReadsIsFoundAndRepairedEvenIfItsChecksumIsValid() throws IOException {
        // Given
        List<Path> harmed = new ArrayList<>();
        for (boolean onLeader : List.of(true, false)) {
            for (boolean validCrc : List.of(true, false)) {
                String topic = topic();
                int leader = cluster.leaderOf(topic, 0);
                harmed.add(harm(onLeader ? leader : cluster.others(leader).getFirst(), topic, validCrc));
            }
        }

        // When
        Command.Result scrub = chronik("scrub start --wait").expectSuccess();

        // Then
        assertThat(scrub.out()).doesNotContain("never");
        for (Path segment : harmed)
            assertThat(segment).content(ISO_8859_1).contains("record 1").doesNotContain("record 9");
    }

    @Test
    void recordsWithoutAnIntactCopyAreNamedAndSkippedByOneCommand() throws IOException {
        // Given
        String topic = topic();
        for (int node : cluster.ids()) harm(node, topic, false);
        Command.Result scrub = chronik("scrub start --wait");
        assertThat(scrub.exitCode()).isOne();
        assertThat(scrub.out()).contains("chronik scrub skip " + topic + " 0 1 1");
        assertThat(chronik("cluster health").out()).contains("offsets 1 to 1 of " + topic + "-0");
        assertThatThrownBy(() -> readAsAQuery(topic, 1))
                .hasMessageContainingAll(topic + "-0", "offset 1 ", "no intact copy");

        cluster.node(3).terminate();
        Command.Result early = chronik("scrub skip " + topic + " 0 1 1");
        assertThat(early.exitCode()).isNotZero();
        assertThat(early.err()).contains("--force");
        cluster.start().awaitInSync(topic);

        // When the operator names more than is lost
        assertThat(chronik("scrub skip " + topic + " 0 0 2").expectSuccess().out())
                .startsWith("Skipped 1 of");

        // Then
        try (var consumer = Clients.consumer(cluster)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(List.of());
            assertThat(Clients.poll(consumer, 2)).map(ConsumerRecord::offset).containsExactly(0L, 2L);
        }
        chronik("scrub status").expectSuccess();
    }

    @Test
    void theObjectStoreSuppliesWhatNoReplicaHas() throws IOException {
        // Given
        String topic = topic();
        Clients.get(cluster.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(set("remote.storage.enable", "true"), set("segment.ms", "1"))))
                .all());
        TopicPartition partition = new TopicPartition(topic, 0);
        ClusterProcess.await("the upload")
                .until(() -> Clients.get(cluster.admin()
                                        .listOffsets(Map.of(partition, OffsetSpec.latestTiered()))
                                        .partitionResult(partition))
                                .offset()
                        == 2);
        List<Path> harmed = new ArrayList<>();
        for (int node : cluster.ids()) harmed.add(harm(node, topic, false));

        // When
        chronik("scrub start --wait").expectSuccess();

        // Then
        for (Path segment : harmed) assertThat(segment).content(ISO_8859_1).contains("record 1");
    }

    @Test
    void aLeaderThatCannotRepairLetsAnotherLeadAndThenHeals() throws IOException {
        // Given something in the place of the repaired copy, which reopening the log removes
        String topic = topic();
        int leader = cluster.leaderOf(topic, 0);
        Path segment = harm(leader, topic, false);
        Files.createDirectory(segment.resolveSibling(segment.getFileName() + ".cleaned"));

        // When
        chronik("scrub start").expectSuccess();

        // Then
        ClusterProcess.await("the repair")
                .untilAsserted(() -> assertThat(segment).content(ISO_8859_1).contains("record 1"));
        assertThat(cluster.node(leader).logLines())
                .anyMatch(line -> line.contains("it goes offline") && line.contains(topic));
        cluster.awaitInSync(topic);
    }

    @Test
    void followersKeepWhatOnlyTheLeadersRetentionHasDeleted() {
        // When
        String topic = "expired";
        Clients.get(cluster.admin()
                .createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2, 3)))))
                .all());
        Produced produced = new Produced(topic, 1).add(cluster, 3);
        ClusterProcess.await("the dispute")
                .until(() -> cluster.others(1).stream()
                        .allMatch(node -> cluster.node(node).hasLogged("have not expired on this node")));

        // Then
        assertThat(chronik("cluster health").out()).contains("node 1 has deleted expired-0 below offset 3");
        produced.add(cluster, 1);
        cluster.node(1).terminate();
        produced.assertAllThere(cluster);
        Clients.get(cluster.admin().deleteTopics(List.of(topic)).all());
        cluster.start().awaitHealthy(3);
    }

    @Test
    @Tag("nightly")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void oneBatchOfFiveGigabytesCostsAtMostSixteenMegabytes() throws IOException {
        // Given
        String topic = topic();
        try (var producer = Clients.byteProducer(cluster)) {
            byte[] value = new byte[1_000_000];
            for (int i = 0; i < 5_000; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, value));
            }
        }
        cluster.awaitInSync(topic);
        int leader = cluster.leaderOf(topic, 0);
        Path segment = cluster.partitionDirectory(leader, topic, 0).resolve("00000000000000000000.log");
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1}), 500_500_000);
        }
        long before = transferredBytes();

        // When
        try (var consumer = Clients.byteConsumer(cluster)) {
            AtomicInteger count = new AtomicInteger();
            Clients.readAll(consumer, topic, _ -> count.incrementAndGet());
            assertThat(count).hasValue(5_003);
        }
        ClusterProcess.await("the repair")
                .untilAsserted(() -> chronik("scrub status").expectSuccess());
        cluster.awaitInSync(topic);

        // Then
        long transferred = transferredBytes() - before;
        System.out.println("the repair transferred " + transferred + " bytes");
        assertThat(transferred).isBetween(1_000_000L, 16_000_000L);
        assertThat(cluster.node(leader).dataDir().resolve("quarantine")).isEmptyDirectory();
        Clients.get(cluster.admin().deleteTopics(List.of(topic)).all());
    }

    private void readAsAQuery(String topic, long offset) {
        try (var source = new ClusterSource(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            var _ = source.read(source.find(topic).orElseThrow(), new PartitionRange(0, offset, offset + 1), 1);
        }
    }

    private long transferredBytes() throws IOException {
        return new ObjectMapper()
                .readTree(chronik("scrub status -o json").out()).findValues("transferredBytes").stream()
                        .mapToLong(JsonNode::asLong)
                        .sum();
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    private String topic() {
        String topic = cluster.createTopic("scrubbed", 1, 3, Map.of("retention.ms", "-1"));
        new Produced(topic, 1).add(cluster, 1).add(cluster, 1).add(cluster, 1);
        return topic;
    }

    private Path harm(int node, String topic, boolean validCrc) throws IOException {
        Path segment = cluster.partitionDirectory(node, topic, 0).resolve("00000000000000000000.log");
        String content = ClusterProcess.await("the records in their file")
                .until(() -> Files.readString(segment, ISO_8859_1), text -> text.contains("record 2"));
        ByteBuffer bytes = ISO_8859_1.encode(content.replace("record 1", "record 9"));
        int at = (int) BatchHeader.sizeBytes(bytes, 0);
        int end = at + (int) BatchHeader.sizeBytes(bytes, at);
        if (validCrc)
            bytes.putInt(at + BatchHeader.CRC_AT, BatchHeader.checksum(bytes, at + BatchHeader.ATTRIBUTES_AT, end));
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(bytes.slice(at, end - at), at);
        }
        return segment;
    }

    private Command.Result chronik(String words) {
        return Cli.run(cluster, words.split(" ", -1));
    }
}
