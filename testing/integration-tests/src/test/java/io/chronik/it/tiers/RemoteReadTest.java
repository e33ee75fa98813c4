package io.chronik.it.tiers;

import static io.chronik.it.node.Clients.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.admin.record.LeaderClient;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import io.chronik.it.node.TempDirs;
import io.chronik.protocol.NodeClient;
import io.chronik.server.TestCluster;
import io.chronik.tiers.format.ObjectKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Kafka's clients read records that are only in a directory store, from two nodes with the smallest cache.
@Tag("node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemoteReadTest {
    private static final String RATE = "remote.log.manager.fetch.max.bytes.per.second";

    private final Path directory = TempDirs.create("chronik-it-remote-read");
    private final TestCluster cluster = TestCluster.unstarted(
                    directory,
                    2,
                    "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector",
                    "share.coordinator.state.topic.num.partitions=1",
                    "log.retention.check.interval.ms=100",
                    "chronik.storage.url=" + directory.resolve("store").toUri(),
                    "chronik.storage.upload.interval.ms=100",
                    "chronik.storage.cache.bytes=1048576")
            .set(1, "broker.rack=rack-1")
            .set(2, "broker.rack=rack-2")
            .start();
    private final Node leader = new Address(cluster.port(1));
    private final Admin admin = Clients.admin(leader);
    private final long startMs = System.currentTimeMillis() - 600_000;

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
    void readCommittedSkipsAbortedRecordsOnTheLeaderAndOnAFollower() {
        TopicPartition partition = create("transactions", 1, List.of(1, 2));
        try (var producer = Clients.producer(leader, "transactional.id", "t")) {
            producer.initTransactions();
            for (int i = 0; i < 6; i++) {
                producer.beginTransaction();
                get(producer.send(new ProducerRecord<>(partition.topic(), "v" + i)));
                if (i % 2 == 0) producer.abortTransaction();
                else producer.commitTransaction();
            }
        }
        awaitOffloaded(partition, 12);

        for (String rack : List.of("rack-1", "rack-2")) {
            List<String> values = new ArrayList<>();
            try (var consumer = Clients.consumer(
                    leader, "isolation.level", "read_committed", "client.rack", rack, "fetch.max.wait.ms", 50)) {
                Clients.readAll(consumer, partition.topic(), record -> values.add(record.value()));
                assertThat(metric(consumer, "preferred-read-replica")).isEqualTo(rack.equals("rack-2") ? 2 : -1);
            }
            assertThat(values).containsExactly("v1", "v3", "v5");
        }
    }

    @Test
    void listOffsetsCoversBothTiers() {
        TopicPartition partition = offloaded("offsets", 20, 100);
        alter(topic(partition), "local.retention.ms", "-2");
        try (var producer = Clients.producer(leader)) {
            get(producer.send(new ProducerRecord<>(partition.topic(), 0, startMs + 5, null, "late")));
        }
        eventually(() -> assertThat(offset(partition, OffsetSpec.latestTiered()).offset())
                .isEqualTo(20));

        assertThat(offset(partition, OffsetSpec.earliest()).offset()).isZero();
        assertThat(offset(partition, OffsetSpec.earliest()).leaderEpoch()).contains(0);
        assertThat(offset(partition, OffsetSpec.earliestLocal()).offset()).isGreaterThanOrEqualTo(20);
        assertThat(offset(partition, OffsetSpec.earliestPendingUpload()).offset())
                .isEqualTo(21);
        assertThat(offset(partition, OffsetSpec.maxTimestamp()).offset()).isEqualTo(19);
        assertThat(offset(partition, OffsetSpec.forTimestamp(startMs + 7)).offset())
                .isEqualTo(7);
        assertThat(offset(partition, OffsetSpec.forTimestamp(startMs + 20)).offset())
                .isEqualTo(-1);
    }

    @Test
    void aShareGroupReceivesRemoteRecordsAndCopiesTheirDeadLetters() {
        TopicPartition partition = offloaded("jobs", 30, 100_000);
        get(admin.createTopics(List.of(new NewTopic("dlq.jobs", 1, (short) 1)
                        .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                .all());
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        alter(group, "share.auto.offset.reset", "by_duration:PT1H");
        alter(group, "errors.deadletterqueue.topic.name", "dlq.jobs");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                leader.bootstrap(),
                "group.id",
                group.name(),
                "share.acknowledgement.mode",
                "explicit");
        Set<Long> received = new TreeSet<>();

        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(partition.topic()));
            while (received.size() < 30) {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    received.add(record.offset());
                    consumer.acknowledge(
                            record, record.offset() == 3 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
                }
            }
            consumer.commitSync();
        }

        try (var letters = Clients.consumer(leader)) {
            letters.assign(List.of(new TopicPartition("dlq.jobs", 0)));
            assertThat(Clients.poll(letters, 1))
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.value()).startsWith("3 "));
        }
    }

    @Test
    void oneConsumerReadsManyColdPartitionsThroughACacheThatHoldsFew() {
        int partitions = 40;
        TopicPartition first = create("wide", partitions, List.of(1));
        produce(first.topic(), partitions, 3, 100_000);
        for (int i = 0; i < partitions; i++) awaitOffloaded(new TopicPartition(first.topic(), i), 3);
        List<Long> offsets = new ArrayList<>();

        try (var consumer = Clients.consumer(leader, "fetch.max.wait.ms", 50)) {
            Clients.readAll(consumer, first.topic(), record -> offsets.add(3L * record.partition() + record.offset()));
        }

        assertThat(offsets).hasSize(3 * partitions).doesNotHaveDuplicates();
    }

    @Test
    void aStalledDownloadHoldsUpNobodyElseAndWakesItsFetch() throws Exception {
        TopicPartition cold = offloaded("stalled", 3, 100_000);
        TopicPartition debt = offloaded("debt", 1, 100_000);
        ConfigResource cluster = new ConfigResource(ConfigResource.Type.BROKER, "");
        alter(cluster, RATE, "1");
        // A node that leads this topic has applied the rate.
        get(admin.createTopics(List.of(new NewTopic("hot", Map.of(0, List.of(1)))))
                .all());
        produce("hot", 1, 1, 10);
        try (NodeClient client = new NodeClient(Map.of("bootstrap.servers", leader.bootstrap()));
                var consumer = Clients.consumer(leader, "fetch.max.wait.ms", 60_000, "request.timeout.ms", 90_000)) {
            var node = new org.apache.kafka.common.Node(1, Node.HOST, leader.port());
            LeaderClient tool = new LeaderClient(client, node, IsolationLevel.READ_UNCOMMITTED);
            // The first request uses up the rate for about a minute.
            assertThatThrownBy(() -> tool.log(debt, Duration.ZERO).read(0, 1))
                    .hasMessageContaining("is not available yet");

            consumer.assign(List.of(cold, new TopicPartition("hot", 0)));
            consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
            assertThat(Clients.poll(consumer, 1))
                    .extracting(ConsumerRecord::topic)
                    .containsExactly("hot");
            assertThat(lookUpWithin(client, node, cold, 100).errorCode()).isEqualTo(Errors.REQUEST_TIMED_OUT.code());

            alter(cluster, RATE, String.valueOf(Long.MAX_VALUE));
            assertThat(Clients.poll(consumer, 3))
                    .extracting(ConsumerRecord::offset)
                    .containsExactly(0L, 1L, 2L);
            assertThat(tool.log(debt).read(0, 1).batches().sizeInBytes()).isPositive();
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        } finally {
            alter(cluster, RATE, String.valueOf(Long.MAX_VALUE));
        }
    }

    @Test
    void aMissingObjectIsAnErrorAndDoesNotMoveTheConsumer() throws IOException {
        TopicPartition partition = offloaded("lost", 3, 100);
        Uuid id = get(admin.describeTopics(List.of(partition.topic())).allTopicNames())
                .values()
                .iterator()
                .next()
                .topicId();
        Path objects = directory.resolve("store").resolve(ObjectKey.directory(id, 0));
        Path aside = Files.move(objects, directory.resolve("aside"));

        try (var consumer = Clients.consumer(leader, "auto.offset.reset", "latest", "fetch.max.wait.ms", 50)) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            assertThatThrownBy(() -> Clients.poll(consumer, 1)).hasMessageContaining("corrupt");
            assertThat(consumer.position(partition)).isZero();

            Files.move(aside, objects);
            await().pollInSameThread()
                    .ignoreExceptions()
                    .until(() -> Clients.poll(consumer, 3).getFirst().offset() == 0);
        }
    }

    private ListOffsetsResponseData.ListOffsetsPartitionResponse lookUpWithin(
            NodeClient client, org.apache.kafka.common.Node node, TopicPartition partition, int timeoutMs) {
        var asked = new ListOffsetsRequestData.ListOffsetsPartition().setTimestamp(startMs + 1);
        var request = ListOffsetsRequest.Builder.forConsumer(true, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(Map.of(partition, asked)))
                .setTimeoutMs(timeoutMs);
        return client.send(node, request, ListOffsetsResponse.class)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private TopicPartition offloaded(String topic, int count, int valueBytes) {
        TopicPartition partition = create(topic, 1, List.of(1));
        produce(topic, 1, count, valueBytes);
        awaitOffloaded(partition, count);
        return partition;
    }

    private TopicPartition create(String topic, int partitions, List<Integer> replicas) {
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        for (int i = 0; i < partitions; i++) assignment.put(i, replicas);
        Map<String, String> configs = Map.of("remote.storage.enable", "true", "local.retention.ms", "1");
        get(admin.createTopics(List.of(new NewTopic(topic, assignment).configs(configs)))
                .all());
        return new TopicPartition(topic, 0);
    }

    /// Each value starts with its offset, and each timestamp is that much after the start.
    private void produce(String topic, int partitions, int count, int valueBytes) {
        try (var producer = Clients.producer(leader)) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < partitions * count; i++) {
                int offset = i / partitions;
                String value = offset + " ".repeat(valueBytes);
                sent.add(producer.send(new ProducerRecord<>(topic, i % partitions, startMs + offset, null, value)));
            }
            sent.forEach(Clients::get);
        }
    }

    private void awaitOffloaded(TopicPartition partition, long endOffset) {
        eventually(
                () -> assertThat(offset(partition, OffsetSpec.earliestLocal()).offset())
                        .isEqualTo(endOffset));
    }

    private ListOffsetsResultInfo offset(TopicPartition partition, OffsetSpec spec) {
        return get(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition));
    }

    private static ConfigResource topic(TopicPartition partition) {
        return new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
    }

    private void alter(ConfigResource resource, String name, String value) {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        get(admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
    }

    private static Object metric(KafkaConsumer<?, ?> consumer, String name) {
        return consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name))
                .findFirst()
                .orElseThrow()
                .getValue()
                .metricValue();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20)).untilAsserted(assertion);
    }
}
