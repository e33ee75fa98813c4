package io.chronik.cli.restore;

import static io.chronik.cli.restore.LocalNode.between;
import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.metadata.ClusterImage;
import io.chronik.schemas.wire.SchemaId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Undoes mistakes on one node, whose backup points are all made on request.
@Tag("slow")
class MistakesTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static LocalNode node;

    @BeforeAll
    static void start() {
        node = new LocalNode(
                directory.resolve("data"),
                "chronik.storage.url=" + url(),
                "chronik.backup.enable=true",
                "chronik.backup.interval.ms=3600000",
                "log.retention.hours=-1",
                "group.share.delivery.count.limit=9");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void recordsFromBeforeADeletionAndFromAfterTheLastPointAreJoined() {
        // Given
        backedUp("orders", "a", "b");
        send("orders", "c");
        Instant time = between();
        send("orders", "d");
        deleteRecords("orders", 2);
        node.output("backup now");

        // When
        String report = node.output("topic restore orders --as orders-then --to-time " + time);

        // Then
        assertThat(node.read("orders-then")).containsExactly("0=a", "1=b", "2=c");
        assertThat(report).doesNotContain("lacks", "old timestamps");
    }

    @Test
    void aDeletionOfRecordsThatNoPointHasMakesOneFirst() {
        node.createTopic("fresh", Map.of());
        send("fresh", "a", "b");
        Instant time = between();
        deleteRecords("fresh", 2);

        node.output("topic restore fresh --as fresh-then --to-time " + time);

        assertThat(node.read("fresh-then")).containsExactly("0=a", "1=b");
    }

    /// No point is made for the deletions of Kafka Streams.
    @Test
    void recordsThatWereDeletedBeforeTheirUploadAreNamed() {
        backedUp("visits-repartition", "a");
        send("visits-repartition", "b", "c");
        Instant time = between();
        deleteRecords("visits-repartition", 3);

        String report = node.output("topic restore visits-repartition --as visits-then --to-time " + time);

        assertThat(node.read("visits-then")).containsExactly("0=a");
        assertThat(report).containsPattern("lacks records .* offsets 1 to 2 of partition 0");
    }

    @Test
    void aTimestampInTheFutureDoesNotHideTheRecordsBehindIt() {
        backedUp("sensors", "a");
        await(node.producer(Map.of())
                .send(new ProducerRecord<>("sensors", 0, System.currentTimeMillis() + 600_000, "k", "b")));
        send("sensors", "c");
        Instant time = between();
        send("sensors", "d");

        node.output("topic restore sensors --as sensors-then --to-time " + time);

        assertThat(node.read("sensors-then")).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void valuesThatWereOverwrittenAndCompactedComeBack() {
        // Given
        node.createTopic(
                "prices", Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
        var producer = node.producer(Map.of());
        await(producer.send(new ProducerRecord<>("prices", "tea", "3")));
        node.output("backup now");
        await(producer.send(new ProducerRecord<>("prices", "jam", "4")));
        Instant time = between();
        eventually(() -> {
            for (String key : List.of("tea", "jam")) await(producer.send(new ProducerRecord<>("prices", key, "0")));
            assertThat(node.read("prices")).doesNotContain("0=3", "1=4");
        });

        // When
        node.output("topic restore prices --as prices-then --to-time " + time);

        // Then
        assertThat(node.read("prices-then")).containsExactly("0=3", "1=4");
    }

    @Test
    void aReplayWithOldTimestampsIsNamedWithTheTimeThatLeavesItOut() {
        backedUp("imports", "a");
        Instant time = between();
        await(node.producer(Map.of()).send(new ProducerRecord<>("imports", 0, 1_000L, "k", "replayed")));

        String report = node.output("topic restore imports --as imports-then --dry-run --to-time " + time);

        assertThat(report).containsPattern("old timestamps .* offsets 1 to 1 of partition 0");
        node.output("topic restore imports --as imports-then " + report.replaceAll("(?s).*(--to-time \\S+).*", "$1"));
        assertThat(node.read("imports-then")).containsExactly("0=a");
    }

    @Test
    void recordsBehindOneFromAFastClockAreNamedWithTheTimeThatIncludesThem() {
        backedUp("clocks", "a");
        Instant time = between();
        var producer = node.producer(Map.of());
        for (long aheadMs : List.of(1L, 0L, 0L, 2L))
            await(producer.send(new ProducerRecord<>("clocks", 0, time.toEpochMilli() + aheadMs, "k", "+" + aheadMs)));

        String report = node.output("topic restore clocks --as clocks-then --dry-run --to-time " + time);

        assertThat(report).containsPattern("written before that time .* offsets 1 to 3 of partition 0");
        node.output("topic restore clocks --as clocks-then " + report.replaceAll("(?s).*(--to-time \\S+).*", "$1"));
        assertThat(node.read("clocks-then")).containsExactly("0=a", "1=+1", "2=+0", "3=+0");
    }

    @Test
    void aTopicThatNoPointHasIsNotMistakenForItsSuccessor() {
        node.createTopic("brief", Map.of());
        send("brief", "a");
        Instant time = between();
        recreate("brief");

        assertThat(node.run("topic", "restore", "brief", "--as", "brief-then", "--to-time", time.toString())
                        .err())
                .contains("chronik topic restore brief --id ");
    }

    @Test
    void aLoweredRetentionIsUndoneAlsoIfNoEarlierPointHasTheTopic() {
        node.createTopic("young", Map.of());
        send("young", "a");
        Instant time = between();
        node.output("topic alter young -c retention.ms=1");
        eventually(() -> assertThat(node.read("young")).isEmpty());

        String report = node.output("topic restore young --as young-then --to-time " + time);

        assertThat(configs(node, "young-then")).isEqualTo(Map.of("retention.ms", "-1"));
        assertThat(node.read("young-then")).containsExactly("0=a");
        assertThat(report).contains("retention.ms=-1");
    }

    @Test
    void aLoweredDefaultRetentionIsUndoneAlsoIfNoEarlierPointHasTheTopic() {
        try (LocalNode own = new LocalNode(
                directory.resolve("defaults"),
                "chronik.storage.url=file://" + directory.resolve("defaults-store"),
                "chronik.backup.enable=true",
                "chronik.backup.interval.ms=3600000")) {
            // Given
            own.output("backup now");
            own.createTopic("young", Map.of());
            await(own.producer(Map.of()).send(new ProducerRecord<>("young", "a")));
            Instant time = between();
            var lower = new AlterConfigOp(new ConfigEntry("log.retention.ms", "1"), AlterConfigOp.OpType.SET);
            await(own.admin
                    .incrementalAlterConfigs(Map.of(ClusterImage.ALL_NODES, List.of(lower)))
                    .all());
            eventually(() -> assertThat(own.read("young")).isEmpty());

            // When
            String report = own.output("topic restore young --as young-then --to-time " + time);

            // Then
            assertThat(configs(own, "young-then")).isEqualTo(Map.of("retention.ms", "-1"));
            assertThat(own.read("young-then")).containsExactly("0=a");
            assertThat(report).contains("retention.ms=-1 instead of 1");
        }
    }

    @Test
    void aLoweredRetentionIsUndone() {
        backedUp("audit", "a");
        send("audit", "b");
        Instant time = between();
        node.output("topic alter audit -c retention.ms=1");
        eventually(() -> assertThat(node.read("audit")).isEmpty());

        node.output("topic restore audit --as audit-then --to-time " + time);

        assertThat(node.read("audit-then")).containsExactly("0=a", "1=b");
        assertThat(configs(node, "audit-then")).isEmpty();
    }

    @Test
    void onlyATopicThatKeepsItsNameKeepsItsOwnerAndTheNameOfItsTable() {
        // Given
        Map<String, String> named = Map.of("chronik.iceberg.table.name", "lake", "chronik.apply.owner", "pay");
        node.createTopic("tabled", named);
        send("tabled", "a");
        node.output("backup now");
        node.output("topic delete tabled");

        // When
        node.output("topic restore tabled --backup --as tabled-copy");
        node.output("topic restore tabled --backup");

        // Then
        assertThat(configs(node, "tabled-copy")).isEmpty();
        assertThat(configs(node, "tabled")).isEqualTo(named);
    }

    @Test
    void aReusedNameMeansTheTopicThatHadItAtTheTime() {
        backedUp("users", "old");
        Instant first = between();
        recreate("users");
        send("users", "new");
        Instant second = between();

        node.output("topic restore users --as users-1 --to-time " + first);
        node.output("topic restore users --as users-2 --to-time " + second);

        assertThat(node.read("users-1")).containsExactly("0=old");
        assertThat(node.read("users-2")).containsExactly("0=new");
    }

    @Test
    void aRestoredClusterKeepsInheritedSettingsAndNoOffsetsOfTheTrash() {
        // Given
        backedUp("ledger", "a");
        await(node.admin
                .alterConsumerGroupOffsets("readers", Map.of(new TopicPartition("ledger", 0), new OffsetAndMetadata(1)))
                .all());
        recreate("ledger");
        send("ledger", "b", "c");
        node.output("backup now");
        Path data = directory.resolve("restored");

        // When
        String preview = LocalNode.runAlone("start", "-d", data.toString(), "--restore", url(), "--dry-run")
                .out();

        // Then
        assertThat(preview)
                .containsPattern("ledger +0 +0 +2 ")
                .contains("retention.ms=-1", "group.share.delivery.count.limit=9");
        assertThat(data).doesNotExist();
        try (LocalNode restored = new LocalNode(data, "chronik.restore.url=" + url(), "log.cleanup.policy=compact")) {
            assertThat(configs(restored, "ledger")).isEqualTo(Map.of("retention.ms", "-1", "cleanup.policy", "delete"));
            assertThat(await(restored.admin.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata()))
                    .isEmpty();
        }
    }

    @Test
    void aTopicKeepsItsSchemasUnderAnotherNameAndWhereTheirIdsAreTaken() throws IOException {
        // Given
        String record = "\0\0\0\0\1\2\4"; // Schema id 1, and the numbers 1 and 2.
        register(node, "payments-value", "account", "cents");
        node.createTopic("payments", Map.of("chronik.value.schema.validation", "id"));
        send("payments", record);
        node.output("backup now");
        try (LocalNode other = new LocalNode(directory.resolve("other"))) {
            register(other, "refunds-value", "cents", "account");

            // When
            node.output("topic restore payments --backup --as payments-copy");
            other.output("topic restore payments --from " + url());

            // Then
            send("payments-copy", record);
            await(other.producer(Map.of()).send(new ProducerRecord<>("payments", record)));
            try (RegistryConnection registry = new RegistryConnection(other.properties(Map.of()))) {
                assertThat(new RegistryClient(registry::send)
                                .schema(new SchemaId.Id(1), "payments-value")
                                .text())
                        .containsSubsequence("account", "cents");
            }
            assertThat(other.run("topic", "restore", "payments", "--as", "refunds", "--from", url())
                            .err())
                    .contains("wrong schema");
        }
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, 2})
    void overlappingTransactionsAreRestoredWholeWithTheirOffsets(short version) {
        // Given
        String topic = "transfers" + version;
        var update = new FeatureUpdate(
                version, version == 1 ? FeatureUpdate.UpgradeType.SAFE_DOWNGRADE : FeatureUpdate.UpgradeType.UPGRADE);
        await(node.admin
                .updateFeatures(Map.of("transaction.version", update), new UpdateFeaturesOptions())
                .all());
        node.output("topic create " + topic + " --partitions 2");
        AtomicBoolean stops = new AtomicBoolean();
        AtomicInteger commits = new AtomicInteger();
        List<String> workers = List.of(topic + "a", topic + "b", topic + "c");
        List<CompletableFuture<Void>> load = workers.stream()
                .map(name -> transfer(topic, name, stops, commits))
                .toList();
        eventually(() -> assertThat(commits).hasValueGreaterThan(30));
        Instant time = between();
        node.output("backup now");
        stops.set(true);
        load.forEach(CompletableFuture::join);

        // When
        try (LocalNode restored = new LocalNode(directory.resolve(topic), "chronik.restore.url=" + url())) {
            node.output("topic restore " + topic + " --as " + topic + "-then --to-time " + time);

            // Then
            assertThat(wholeTransfers(node, topic + "-then")).hasSizeGreaterThan(10);
            List<String> values = wholeTransfers(restored, topic);
            assertThat(values).hasSizeGreaterThan(30);
            for (String name : workers) {
                long offset =
                        await(restored.admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata())
                                .values()
                                .stream()
                                .mapToLong(OffsetAndMetadata::offset)
                                .sum();
                assertThat(values).filteredOn(value -> value.startsWith(name)).hasSize((int) offset);
            }
        }
    }

    /// Each transaction writes one value to both partitions, and commits the number of transactions as an offset.
    private static CompletableFuture<Void> transfer(
            String topic, String name, AtomicBoolean stops, AtomicInteger commits) {
        var producer = node.producer(Map.of("transactional.id", name));
        var group = node.consumer(Map.of("group.id", name)).groupMetadata();
        producer.initTransactions();
        return CompletableFuture.runAsync(
                () -> {
                    for (int count = 1; !stops.get(); count++) {
                        producer.beginTransaction();
                        for (int partition = 0; partition < 2; partition++)
                            await(producer.send(new ProducerRecord<>(topic, partition, null, name + count)));
                        producer.sendOffsetsToTransaction(
                                Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(count)), group);
                        producer.commitTransaction();
                        commits.incrementAndGet();
                    }
                },
                Thread::startVirtualThread);
    }

    private static List<String> wholeTransfers(LocalNode on, String topic) {
        List<List<String>> values = Stream.of(0, 1)
                .map(index -> on.read(new TopicPartition(topic, index)).stream()
                        .map(read -> read.substring(read.indexOf('=') + 1))
                        .sorted()
                        .toList())
                .toList();
        assertThat(values.getFirst()).isEqualTo(values.getLast());
        return values.getFirst();
    }

    private static void register(LocalNode on, String subject, String first, String second) throws IOException {
        String schema = "{'type':'record','name':'R','fields':[{'name':'" + first + "','type':'long'},{'name':'"
                + second + "','type':'long'}]}";
        Path file = Files.writeString(directory.resolve(subject + ".avsc"), schema.replace('\'', '"'));
        on.output("schema register " + subject + " " + file);
    }

    private static void backedUp(String topic, String... values) {
        node.createTopic(topic, Map.of());
        send(topic, values);
        node.output("backup now");
    }

    private static void send(String topic, String... values) {
        var producer = node.producer(Map.of());
        for (String value : values) await(producer.send(new ProducerRecord<>(topic, value)));
    }

    private static void deleteRecords(String topic, long offset) {
        await(node.admin
                .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                .all());
    }

    private static void recreate(String topic) {
        await(node.admin.deleteTopics(List.of(topic)).all());
        node.createTopic(topic, Map.of());
    }

    private static Map<String, String> configs(LocalNode on, String topic) {
        return on.image().configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic));
    }

    private static String url() {
        return "file://" + directory.resolve("store");
    }
}
