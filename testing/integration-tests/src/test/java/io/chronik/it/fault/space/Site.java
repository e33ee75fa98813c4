package io.chronik.it.fault.space;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.core.ConditionFactory;

/// The nodes under test, as their applications and their operator see them.
///
/// @param directory for the object store and the test's own files
record Site(Node cluster, List<NodeProcess> nodes, Admin admin, Path directory) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Switches on every feature, with short intervals.
    static NodeProcess configure(NodeProcess node, Path directory) {
        return Nodes.quick(node)
                .set("chronik.storage.url", "file://" + directory.resolve("store"))
                .set("chronik.storage.upload.interval.ms", "1000")
                .set("remote.log.manager.task.interval.ms", "500")
                .set("chronik.backup.enable", "true")
                .set("chronik.sql.parquet.settle.ms", "200")
                .set("chronik.audit.log.file", auditLog(node).toString())
                .set("chronik.audit.log.max.bytes", "1048576")
                .set("auto.create.topics.enable", "false")
                .set("offsets.topic.num.partitions", "1")
                .set("transaction.state.log.num.partitions", "1")
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("group.share.min.heartbeat.interval.ms", "500")
                .set("group.share.heartbeat.interval.ms", "500")
                .environment("AWS_EC2_METADATA_DISABLED", "true");
    }

    static Path auditLog(NodeProcess node) {
        return node.dataDir().resolve("audit.log");
    }

    /// Repeats what fails, as an operator would, but not after a node has ended.
    ConditionFactory await(String what) {
        return ClusterProcess.await(what)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .failFast("a node has ended", () -> !nodes.stream().allMatch(NodeProcess::isAlive));
    }

    /// With one partition on all nodes. An attempt that has failed may have created it.
    TopicPartition create(String topic, Map<String, String> configs) {
        NewTopic wanted = new NewTopic(topic, 1, (short) nodes.size()).configs(configs);
        await("the creation of " + topic).until(() -> {
            if (!topics().contains(topic))
                Clients.get(admin.createTopics(List.of(wanted)).all());
            return true;
        });
        return new TopicPartition(topic, 0);
    }

    void delete(String topic) {
        await("the deletion of " + topic).until(() -> {
            if (topics().contains(topic))
                Clients.get(admin.deleteTopics(List.of(topic)).all());
            return !topics().contains(topic);
        });
    }

    void configureGroups(List<String> groups, Map<String, String> configs) {
        List<AlterConfigOp> changes = configs.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        Map<ConfigResource, Collection<AlterConfigOp>> all = new HashMap<>();
        for (String group : groups) all.put(new ConfigResource(ConfigResource.Type.GROUP, group), changes);
        await("the groups' settings")
                .untilAsserted(
                        () -> Clients.get(admin.incrementalAlterConfigs(all).all()));
    }

    /// Repeats a command that creates `topic` until that exists.
    void restore(String topic, String words) {
        await(words).untilAsserted(() -> {
            if (!topics().contains(topic)) chronik(words);
        });
    }

    Set<String> topics() {
        return Clients.get(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    }

    Uuid topicId(String topic) {
        return Clients.get(admin.describeTopics(List.of(topic)).allTopicNames())
                .values()
                .iterator()
                .next()
                .topicId();
    }

    long offset(TopicPartition partition, OffsetSpec which) {
        return Clients.get(admin.listOffsets(Map.of(partition, which)).partitionResult(partition))
                .offset();
    }

    /// Returns the output of a command that must succeed. `more` are arguments that may have spaces.
    String chronik(String words, String... more) {
        return attempt(words, more).expectSuccess().out();
    }

    Command.Result attempt(String words, String... more) {
        return Cli.run(
                cluster,
                Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toArray(String[]::new));
    }

    static JsonNode get(NodeProcess node, String path) throws IOException {
        return JSON.readTree(Pages.get(node.httpAddress(), path).body());
    }

    /// It retries for as long as a test waits, so only an error that is not retriable fails a send.
    static KafkaProducer<String, String> producer(Node node, Object... more) {
        Stream<Object> patient = Stream.of(
                "linger.ms", 0, "retry.backoff.ms", 20, "retry.backoff.max.ms", 100, "max.block.ms", Deadline.ms());
        return Clients.producer(node, Stream.concat(patient, Stream.of(more)).toArray());
    }

    static KafkaConsumer<String, String> reader(Node node) {
        return Clients.consumer(
                node, "isolation.level", "read_committed", "fetch.max.wait.ms", 5, "retry.backoff.ms", 20);
    }
}
