package io.chronik.queues;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.queues.QueueCluster.ask;
import static io.chronik.queues.QueueCluster.eventually;
import static io.chronik.queues.ShareRequests.errorOf;
import static io.chronik.queues.ShareRequests.summary;
import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.admin.redrive.RedriveRequest;
import io.chronik.metadata.InternalTopics;
import io.chronik.net.RawClient;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.holds.HoldsRequest;
import io.chronik.protocol.trash.TrashClient;
import io.chronik.protocol.trash.TrashRequest;
import io.chronik.queues.deadletter.Destination;
import io.chronik.queues.partition.Acknowledgement;
import io.chronik.replication.Partition;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Delayed and redriven records on two nodes, with frequent retention checks.
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class KeptRecordsOnNodesTest {
    /// Older than any retention.
    private static final long OLD_MS = 1_000_000;

    private static final long HOUR_MS = 3_600_000;

    private static Path directory;
    private static QueueCluster cluster;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start(@TempDir Path temporary) {
        directory = temporary;
        cluster = new QueueCluster(directory, 2, "log.retention.check.interval.ms=50", "log.retention.ms=-1");
        producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.address, "enable.idempotence", false),
                new StringSerializer(),
                new StringSerializer());
        NewTopic unread = new NewTopic("unread", Map.of(0, List.of(1), 1, List.of(2)));
        await(cluster.admin
                .createTopics(List.of(unread.configs(Map.of("retention.ms", "1"))))
                .all());
    }

    @AfterAll
    static void stop() {
        producer.close();
        cluster.close();
    }

    @Test
    void retentionKeepsDelayedRecordsOnEveryReplicaWhileNoConsumerRuns() {
        // Given a group with delays, and old records that are due in an hour
        Uuid id = cluster.createQueue("later", List.of(1, 2));
        set(ConfigResource.Type.GROUP, "later", "chronik.share.delay.enable", "true");
        for (int i = 0; i < 2; i++) produce("later", 0, "k", dueInAnHour());

        // When
        set(ConfigResource.Type.TOPIC, "later", "retention.ms", "1");
        awaitRetentionChecks();

        // Then
        for (String node : List.of("node-1", "node-2")) {
            assertThat(directory.resolve(node).resolve("partitions").resolve(id + "-0"))
                    .isDirectoryContaining(file -> file.toString().endsWith(".log") && holdsDueHeader(file));
        }
        await(cluster.admin
                .deleteRecords(Map.of(new TopicPartition("later", 0), RecordsToDelete.beforeOffset(-1)))
                .all());
        eventually(() ->
                assertThat(findings()).contains("DeleteRecords removed delayed records before they were due (2 "));
    }

    @Test
    void everyDiskKeepsRoomForDeadLettersAndInternalPartitions() {
        cluster.createQueue("failing", List.of(1));
        cluster.createQueue("dlq.failing", List.of(1));
        set(ConfigResource.Type.TOPIC, "dlq.failing", Destination.ENABLE, "true");

        set(ConfigResource.Type.GROUP, "failing", DeadLetter.TOPIC_SETTING, "dlq.failing");

        var space = cluster.node(2).context().cluster().replicas().space();
        eventually(() -> assertThat(space.limits().hasDeadLetters()).isTrue());
        eventually(() -> assertThat(space.limits().internalLogs()).isPositive());
    }

    @Test
    void aResetTakesBackRedrivenRecordsWhichCanThenBeRedrivenAgain() throws IOException {
        // Given
        String name = "reset";
        Uuid jobs = cluster.createQueue(name, List.of(1));
        Uuid dead = cluster.createQueue("dlq." + name, List.of(2));
        var source = new TopicPartition(name, 0);
        var letter = new DeadLetter(source, 7, name, 1, "", OLD_MS, OLD_MS, true, 0, Optional.empty());
        set(ConfigResource.Type.TOPIC, "dlq." + name, "retention.ms", "-1");
        produce("dlq." + name, 0, "k", letter.headersAfter(new Header[0]));
        redriveFirstLetter(name, dead);

        // When
        await(cluster.admin.alterShareGroupOffsets(name, Map.of(source, 0L)).all());

        // Then
        try (RawClient client = cluster.connect(1)) {
            ShareRequests ann = new ShareRequests(name, "ann", jobs);
            assertThat(summary(ask(client, ann.fetch(0).setMaxWaitMs(1_000)))).isEqualTo("p0");
            redriveFirstLetter(name, dead);
            assertThat(nextDelivery(client, ann)).isEqualTo("p0 7-7x1");
        }
    }

    @Test
    void aRedrivenRecordOutlastsRetentionAndHoldsItsKey() throws IOException {
        // Given a redriven record of the key k, whose dead letter has expired and is in the trash for a while
        Uuid jobs = cluster.createQueue("jobs", List.of(1));
        Uuid dead = cluster.createQueue("dlq.jobs", List.of(2));
        set(ConfigResource.Type.GROUP, "jobs", "chronik.share.key.order.enable", "true");
        set(ConfigResource.Type.TOPIC, "dlq.jobs", Destination.ENABLE, "true");
        long failedMs = System.currentTimeMillis() - HOUR_MS;
        var letter = new DeadLetter(
                new TopicPartition("jobs", 0), 7, "jobs", 1, "", failedMs, OLD_MS, true, 0, Optional.empty());
        produce("dlq.jobs", 0, "k", letter.headersAfter(new Header[0]));
        redriveFirstLetter("jobs", dead);
        set(ConfigResource.Type.TOPIC, "dlq.jobs", "retention.ms", "1");
        awaitRetentionChecks();
        assertThat(startOffset("dlq.jobs", 0)).isZero();
        var replicas = cluster.node(2).context().cluster().replicas();
        Partition letters =
                replicas.find(new TopicIdPartition(dead, 0, "dlq.jobs")).orElseThrow();
        await(cluster.admin.deleteTopics(List.of("dlq.jobs")).all());
        eventually(
                () -> assertThat(cluster.node(1).context().image().topic(dead)).isEmpty());
        eventually(
                () -> assertThat(cluster.node(2).context().image().topic(dead)).isEmpty());
        assertThat(replicas.holds()
                        .clear(letters, Deletion.of(Deleter.LOCAL_RETENTION, 0, 1))
                        .join())
                .as("a retention check that meets the deletion")
                .isZero();

        try (RawClient first = cluster.connect(1);
                RawClient second = cluster.connect(1)) {
            // When a member holds it, and records of that key and of another arrive
            ShareRequests ann = new ShareRequests("jobs", "ann", jobs);
            ShareRequests bob = new ShareRequests("jobs", "bob", jobs);
            assertThat(summary(ask(first, ann.fetch(0).setMaxWaitMs(500)))).isEqualTo("p0");
            undelete("dlq.jobs", "dlq.jobs", Map.of());
            assertThat(nextDelivery(first, ann)).isEqualTo("p0 7-7x1");
            produce("jobs", 0, "k");
            produce("jobs", 0, "other");

            // Then
            assertThat(nextDelivery(second, bob)).isEqualTo("p0 1-1x1");
            assertThat(errorOf(ask(first, ann.acknowledge(7, 7, ACCEPT)))).isEqualTo(Errors.NONE);
            assertThat(nextDelivery(second, bob)).isEqualTo("p0 0-0x1");
        }
        eventually(() -> assertThat(startOffset("dlq.jobs", 0)).isOne());
        assertThatThrownBy(() -> cluster.admin
                        .deleteTopics(List.of(InternalTopics.REDRIVE))
                        .all()
                        .get())
                .hasMessageContaining("chronik.deletion.protection");
    }

    @ParameterizedTest
    @CsvSource({
        "held_back_jobs, chronik.share.key.order.enable, true, 1",
        "retried_jobs, chronik.share.retry.backoff.ms, 200000, 2",
        "failed_jobs, errors.deadletterqueue.topic.name, dlq.missing, 3"
    })
    void jobsThatTheirGroupMakesWaitOutlastRetentionOnANewLeader(String kind, String setting, String value, byte answer)
            throws IOException {
        // Given three jobs of one key, the first of which was answered
        Uuid id = cluster.createQueue(kind, List.of(1, 2));
        set(ConfigResource.Type.GROUP, kind, setting, value);
        for (int i = 0; i < 3; i++) produce(kind, 0, "k");
        try (RawClient client = cluster.connect(1)) {
            ShareRequests ann = new ShareRequests(kind, "ann", id);
            nextDelivery(client, ann);
            assertThat(errorOf(ask(client, ann.acknowledge(0, 0, answer)))).isEqualTo(Errors.NONE);
        }

        // When
        set(ConfigResource.Type.TOPIC, kind, "retention.bytes", "0");
        await(cluster.admin
                .alterPartitionReassignments(
                        Map.of(new TopicPartition(kind, 0), Optional.of(new NewPartitionReassignment(List.of(2)))))
                .all());

        // Then
        eventually(() -> assertThat(cluster.node(2)
                        .context()
                        .image()
                        .partition(new TopicPartition(kind, 0))
                        .orElseThrow()
                        .leader())
                .isEqualTo(2));
        awaitRetentionChecks();
        assertThat(startOffset(kind, 0)).isLessThanOrEqualTo(answer == ACCEPT ? 1 : 0);
        assertHeldUntilTheGroupIsDeleted(kind, kind, 3);
    }

    /// `name` is that of the topic and of its group.
    private static void assertHeldUntilTheGroupIsDeleted(String name, String kind, long endOffset) {
        try (ExtensionClient client =
                new ExtensionClient(Map.of("bootstrap.servers", "127.0.0.1:" + cluster.port(1)))) {
            eventually(() -> assertThat(client.send(HoldsRequest.extension(), new HoldsRequest(name))
                            .holds())
                    .singleElement()
                    .matches(
                            hold -> hold.kind().equals(kind) && hold.holder().equals(name) && hold.expiredBytes() > 0));
        }
        await(cluster.admin.deleteShareGroups(List.of(name)).all());
        eventually(() -> assertThat(startOffset(name, 0)).isEqualTo(endOffset));
    }

    @Test
    void noReplicaCompactsAJobThatIsNotDue() {
        // Given
        Uuid id = cluster.createQueue("latest", List.of(1, 2));
        set(ConfigResource.Type.GROUP, "latest", "chronik.share.delay.enable", "true");
        set(ConfigResource.Type.TOPIC, "latest", "cleanup.policy", "compact");
        set(ConfigResource.Type.TOPIC, "latest", "segment.ms", "1");
        produce("latest", 0, "other");
        awaitRetentionChecks();
        produce("latest", 0, "k", dueInAnHour());
        produce("latest", 0, "k");

        for (int node : List.of(1, 2)) {
            var replicas = cluster.node(node).context().cluster().replicas();
            Partition replica =
                    replicas.find(new TopicIdPartition(id, 0, "latest")).orElseThrow();
            eventually(() -> assertThat(replica.view().highWatermark()).isEqualTo(3));
            eventually(() -> {
                // When
                replicas.maintenance().compactions().compact();

                // Then
                assertThat(replica.view().log().cleanEndOffset()).isOne();
            });
        }
    }

    @Test
    void aDelayedJobIsHeldHoweverLargeItIsWhenDecompressed() {
        cluster.createQueue("huge", List.of(1));
        set(ConfigResource.Type.GROUP, "huge", "chronik.share.delay.enable", "true");
        int size = BatchDecoder.MAX_RECORD_BYTES + 1;
        Map<String, Object> properties = Map.of(
                "bootstrap.servers",
                cluster.address,
                "compression.type",
                "zstd",
                "max.request.size",
                2 * size,
                "buffer.memory",
                2L * size);
        try (var large = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            await(large.send(new ProducerRecord<>("huge", 0, OLD_MS, "k", "x".repeat(size), List.of(dueInAnHour()))));
        }

        set(ConfigResource.Type.TOPIC, "huge", "retention.ms", "1");

        awaitRetentionChecks();
        assertThat(startOffset("huge", 0)).isZero();
        assertHeldUntilTheGroupIsDeleted("huge", "delayed_jobs", 1);
    }

    @Test
    void aJobOfTheLargestSizeGetsItsDeadLetter() throws IOException {
        Uuid id = cluster.createQueue("large", List.of(1));
        cluster.createQueue("dlq.large", List.of(2));
        set(ConfigResource.Type.TOPIC, "dlq.large", Destination.ENABLE, "true");
        set(ConfigResource.Type.GROUP, "large", DeadLetter.TOPIC_SETTING, "dlq.large");
        cluster.produce("large", 1, (1 << 20) - 100);

        try (RawClient client = cluster.connect(1)) {
            ShareRequests ann = new ShareRequests("large", "ann", id);
            nextDelivery(client, ann);
            ask(client, ann.acknowledge(0, 0, Acknowledgement.REJECT));
        }

        TopicPartition letters = new TopicPartition("dlq.large", 0);
        eventually(() -> assertThat(await(cluster.admin
                                .listOffsets(Map.of(letters, OffsetSpec.latest()))
                                .partitionResult(letters))
                        .offset())
                .isOne());
    }

    @ParameterizedTest
    @CsvSource({"same, same", "former, renamed"})
    void delayedJobsOutlastRetentionAfterAnUndelete(String name, String newName) {
        cluster.createQueue(name, List.of(1));
        set(ConfigResource.Type.GROUP, name, "chronik.share.delay.enable", "true");
        produce(name, 0, "k", dueInAnHour());
        await(cluster.admin.deleteTopics(List.of(name)).all());

        undelete(name, newName, Map.of("retention.ms", "1"));

        awaitRetentionChecks();
        assertThat(startOffset(newName, 0)).isZero();
    }

    private static void undelete(String name, String newName, Map<String, String> configs) {
        try (ExtensionClient client = new ExtensionClient(Map.of("bootstrap.servers", cluster.address))) {
            TrashClient trash = new TrashClient(client);
            eventually(() -> assertThat(trash.names()).contains(name));
            trash.restore(
                    new TrashRequest.RestoreFromTrash(name, Optional.empty(), Optional.of(newName), configs, true));
        }
    }

    private static String nextDelivery(RawClient client, ShareRequests member) {
        AtomicReference<String> fetched = new AtomicReference<>("");
        eventually(() -> {
            fetched.set(summary(ask(client, member.fetch(0))));
            assertThat(fetched.get()).containsPattern("x\\d");
        });
        return fetched.toString();
    }

    private static void redriveFirstLetter(String name, Uuid deadLetterTopic) throws IOException {
        var letters = List.of(new RedriveRequest.Letter(0, name, 0, false));
        var redrive = new RedriveRequest(name, "dlq." + name, deadLetterTopic, 0, 0, letters, 1, false);
        var request =
                new DescribeClusterRequest.Builder(RedriveRequest.extension().request(redrive)).build();
        try (RawClient client = cluster.connect(1)) {
            eventually(
                    () -> assertThat(client.send(request, 1).receive(request, 1).errorCounts())
                            .containsOnlyKeys(Errors.NONE));
        }
    }

    /// Waits until each node has three times deleted a delayed record of a topic that no group reads. A whole
    /// retention check has then run on each.
    private static void awaitRetentionChecks() {
        for (int round = 0; round < 3; round++) {
            long first = produce("unread", 0, "k", dueInAnHour());
            long second = produce("unread", 1, "k", dueInAnHour());
            eventually(() -> assertThat(List.of(startOffset("unread", 0), startOffset("unread", 1)))
                    .containsExactly(first + 1, second + 1));
        }
    }

    private static long produce(String topic, int partition, String key, Header... headers) {
        return await(producer.send(new ProducerRecord<>(topic, partition, OLD_MS, key, "", List.of(headers))))
                .offset();
    }

    private static Header dueInAnHour() {
        String dueMs = Long.toString(System.currentTimeMillis() + HOUR_MS);
        return new RecordHeader("chronik.due", dueMs.getBytes(UTF_8));
    }

    private static boolean holdsDueHeader(Path segment) {
        try {
            return Files.readString(segment, ISO_8859_1).contains("chronik.due");
        } catch (IOException deleted) {
            return false;
        }
    }

    /// Returns once both nodes know the value.
    private static void set(ConfigResource.Type type, String name, String setting, String value) {
        ConfigResource resource = new ConfigResource(type, name);
        Collection<AlterConfigOp> changes =
                List.of(new AlterConfigOp(new ConfigEntry(setting, value), AlterConfigOp.OpType.SET));
        await(cluster.admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
        for (int node : List.of(1, 2)) {
            eventually(() -> assertThat(cluster.node(node).context().image().configOf(resource))
                    .containsEntry(setting, value));
        }
    }

    private static long startOffset(String topic, int index) {
        TopicPartition partition = new TopicPartition(topic, index);
        var offsets = cluster.admin.listOffsets(Map.of(partition, OffsetSpec.earliest()));
        return await(offsets.partitionResult(partition)).offset();
    }

    private static String findings() {
        var node = new ConfigResource(ConfigResource.Type.BROKER, "1");
        return await(cluster.admin.describeConfigs(List.of(node)).all()).values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.name().equals("chronik.health.findings"))
                .map(entry -> String.valueOf(entry.value()))
                .findFirst()
                .orElse("");
    }
}
