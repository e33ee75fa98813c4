package io.chronik.it.cluster;

import static io.chronik.it.cluster.ClusterProcess.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Dead letters and redrive on three nodes, with Java's share consumer.
class DeadLettersTest extends ClusterTestBase {
    private static final int JOBS = 12;

    /// Older than any retention.
    private static final long OLD_MS = 1_000_000;

    @Override
    protected void setUp(NodeProcess node) {
        node.set("auto.create.topics.enable", "false")
                .set("offsets.topic.num.partitions", "1")
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("log.retention.check.interval.ms", "250");
    }

    @Test
    void theCommandsOfThePageReturnDeadLettersOnceToTheirGroupAcrossAFailover(@TempDir Path directory)
            throws Exception {
        TopicPartition jobs = createTopic("jobs");
        for (String name : List.of("workers", "audit")) alter(group(name), "share.auto.offset.reset", "earliest");
        produce("jobs", JOBS, header("tenant", "acme"));
        try (ManualPage page = ManualPage.of("operations/dead-letters.md", directory);
                var audit = consumer("audit", "jobs")) {
            // Given rejected records whose dead-letter topic is created only after a change of leader
            page.environment("CHRONIK_BOOTSTRAP", cluster.bootstrap());
            page.run("group config");
            take(audit, JOBS, AcknowledgeType.ACCEPT);
            List<String> originals;
            try (var workers = consumer("workers", "jobs")) {
                originals = take(workers, JOBS, AcknowledgeType.REJECT);
            }
            changeLeader(jobs);
            await("the new leader reports the stall")
                    .untilAsserted(() -> assertThat(findings("jobs")).contains("dlq.jobs does not exist"));
            alter(topic("jobs"), "retention.ms", "1");
            awaitRetentionChecks();
            page.run("topic create");
            await("the originals have expired").until(() -> startOffset(jobs) == JOBS);
            assertThat(findings("jobs")).doesNotContain("stalled");
            assertThat(page.run("chronik consume").out()).contains("__dlq.errors.offset", "job 11");
            alter(topic("jobs"), "retention.ms", "-1");

            // When they are redriven in two parts, with a failover between them
            page.runAsShown("--dry-run");
            page.runAsShown("--key");
            await("Kafka's lag counts the redriven jobs")
                    .ignoreExceptions()
                    .until(() -> lag("workers", jobs) == JOBS / 3);
            try (var workers = consumer("workers", "jobs")) {
                List<String> redriven = take(workers, JOBS / 3, AcknowledgeType.ACCEPT);
                cluster.awaitInSync("__chronik_redrive");
                cluster.node(cluster.leaderOf("__chronik_redrive", 0)).kill();
                page.runAsShown("--rate");
                redriven.addAll(take(workers, JOBS - JOBS / 3, AcknowledgeType.ACCEPT));

                // Then each came back once, as it was, and the next record that either group gets is a new one
                assertThat(redriven).containsExactlyInAnyOrderElementsOf(originals);
                assertThat(redriveInConsole()).containsEntry("redriven", 0).containsEntry("alreadyRedriven", 12);
                produce("jobs", 1, null);
                for (var consumer : List.of(workers, audit)) {
                    assertThat(take(consumer, 1, AcknowledgeType.ACCEPT))
                            .singleElement()
                            .asString()
                            .startsWith("jobs-0@12 ");
                }
            }
            page.assertEveryCommandCovered();
        }
    }

    /// Waits until each node has twice deleted a record of a topic that no group reads. A whole retention check
    /// has then run on each.
    private void awaitRetentionChecks() {
        String topic = cluster.createTopic("unread", 3, 1, Map.of("retention.ms", "1"));
        try (var producer = Clients.producer(cluster)) {
            for (int round = 1; round <= 2; round++) {
                long endOffset = round;
                for (int partition = 0; partition < 3; partition++)
                    Clients.get(producer.send(new ProducerRecord<>(topic, partition, OLD_MS, "", "")));
                await("retention has run")
                        .until(() -> IntStream.range(0, 3)
                                .allMatch(partition -> startOffset(new TopicPartition(topic, partition)) == endOffset));
            }
        }
    }

    private void changeLeader(TopicPartition partition) {
        int former = cluster.leaderOf(partition.topic(), 0);
        List<Integer> replicas = new ArrayList<>(cluster.others(former));
        replicas.add(former);
        var order = Optional.of(new NewPartitionReassignment(replicas));
        Clients.get(cluster.admin()
                .alterPartitionReassignments(Map.of(partition, order))
                .all());
        await("another node leads").until(() -> {
            Clients.get(cluster.admin()
                    .electLeaders(ElectionType.PREFERRED, Set.of(partition))
                    .partitions());
            return cluster.leaderOf(partition.topic(), 0) != former;
        });
    }

    private long lag(String group, TopicPartition partition) {
        var offsets = cluster.admin().listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()));
        return Objects.requireNonNull(
                        Clients.get(offsets.partitionsToOffsetInfo(group)).get(partition))
                .lag()
                .orElse(-1L);
    }

    /// Follows the cursor, as the page does, and adds up the counts.
    private Map<String, Integer> redriveInConsole() throws IOException, InterruptedException {
        String address = cluster.node(cluster.leaderOf("jobs", 0)).httpAddress();
        ObjectMapper json = new ObjectMapper();
        ObjectNode body = json.createObjectNode().put("group", "workers").put("header", "tenant=acme");
        Map<String, Integer> counts = new HashMap<>();
        try (HttpClient http = HttpClient.newHttpClient()) {
            do {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/v1/redrive"))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                        .build();
                JsonNode step = json.readTree(
                        http.send(request, HttpResponse.BodyHandlers.ofString()).body());
                step.required("counts")
                        .properties()
                        .forEach(each ->
                                counts.merge(each.getKey(), each.getValue().asInt(), Integer::sum));
                body.set("cursor", step.get("cursor"));
            } while (body.hasNonNull("cursor"));
        }
        return counts;
    }

    /// Describes the next `count` records, or more if they come together, and commits `type` for them.
    private static List<String> take(KafkaShareConsumer<String, String> consumer, int count, AcknowledgeType type) {
        List<String> taken = new ArrayList<>();
        await(count + " records").pollInSameThread().until(() -> {
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                taken.add("%s-%d@%d %d %s=%s %s"
                        .formatted(
                                record.topic(),
                                record.partition(),
                                record.offset(),
                                record.timestamp(),
                                record.key(),
                                record.value(),
                                List.of(record.headers().toArray())));
                consumer.acknowledge(record, type);
            }
            assertThat(consumer.commitSync().values())
                    .allSatisfy(error -> assertThat(error).isEmpty());
            return taken.size() >= count;
        });
        return taken;
    }

    private KafkaShareConsumer<String, String> consumer(String group, String topic) {
        var consumer = new KafkaShareConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "group.id",
                        group,
                        "share.acknowledgement.mode",
                        "explicit"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private TopicPartition createTopic(String name) {
        NewTopic topic = new NewTopic(name, 1, (short) 3).configs(Map.of("retention.ms", "-1"));
        Clients.get(cluster.admin().createTopics(List.of(topic)).all());
        cluster.awaitInSync(name);
        return new TopicPartition(name, 0);
    }

    private void produce(String topic, int count, @Nullable Header header) {
        List<Header> headers = header == null ? List.of() : List.of(header);
        try (var producer = Clients.producer(cluster)) {
            IntStream.range(0, count)
                    .mapToObj(i -> producer.send(
                            new ProducerRecord<>(topic, 0, OLD_MS + i, "customer-" + i % 3, "job " + i, headers)))
                    .toList()
                    .forEach(Clients::get);
        }
    }

    private static Header header(String name, String value) {
        return new RecordHeader(name, value.getBytes(UTF_8));
    }

    private static ConfigResource group(String name) {
        return new ConfigResource(ConfigResource.Type.GROUP, name);
    }

    private static ConfigResource topic(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    private void alter(ConfigResource resource, String name, String value) {
        Collection<AlterConfigOp> changes =
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
        Clients.get(cluster.admin()
                .incrementalAlterConfigs(Map.of(resource, changes))
                .all());
    }

    private long startOffset(TopicPartition partition) {
        var offsets = cluster.admin().listOffsets(Map.of(partition, OffsetSpec.earliest()));
        return Clients.get(offsets.partitionResult(partition)).offset();
    }

    /// The health findings of the topic's leader.
    private String findings(String topic) {
        var node = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(cluster.leaderOf(topic, 0)));
        var described = cluster.admin().describeConfigs(List.of(node)).all();
        return Clients.get(described).values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.name().equals("chronik.health.findings"))
                .map(entry -> String.valueOf(entry.value()))
                .findFirst()
                .orElse("");
    }
}
