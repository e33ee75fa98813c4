package io.chronik.junit.hosted;

import io.chronik.junit.bridge.Hosted.DeclaredTopic;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.protocol.AdminResults;
import io.chronik.server.Node;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/// The nodes of a cluster from a start to a stop, with a client that faults and ACLs do not affect.
record RunningNodes(List<Node> nodes, Admin admin) implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// Starts the nodes at the same time, because each waits for a quorum.
    static RunningNodes start(List<Supplier<Node>> starts) {
        var starting = starts.stream()
                .map(start -> CompletableFuture.supplyAsync(start, RunningNodes::inNewThread))
                .toList();
        try {
            // A node that fails can leave the others waiting.
            AdminResults.await(CompletableFuture.anyOf(starting.toArray(CompletableFuture<?>[]::new)));
            List<Node> nodes = starting.stream().map(AdminResults::await).toList();
            Map<String, Object> client = new HashMap<>(nodes.get(0).context().clientProperties());
            client.putAll(
                    Map.of("retry.backoff.ms", 5, "client.id", client.get("client.id") + "-" + Uuid.randomUuid()));
            return new RunningNodes(nodes, Admin.create(client));
        } catch (RuntimeException e) {
            starting.forEach(node -> inNewThread(() -> AdminResults.find(node).ifPresent(Node::close)));
            throw e;
        }
    }

    /// The newest metadata that a node has.
    ClusterImage image() {
        return nodes.stream()
                .map(node -> node.context().image())
                .max(Comparator.comparingLong(ClusterImage::appliedIndex))
                .orElseThrow();
    }

    /// Waits until all nodes know of the changes so far.
    void awaitMetadata() {
        long index = image().appliedIndex();
        if (!await(
                TIMEOUT,
                () -> nodes.stream().allMatch(node -> node.context().image().appliedIndex() >= index)))
            throw new IllegalStateException("a node has stopped following the metadata");
    }

    /// The topics that are not internal, by name.
    Map<String, DeclaredTopic> topics() {
        ClusterImage image = image();
        Map<String, DeclaredTopic> topics = new HashMap<>();
        image.topicsByName().forEach((name, topic) -> {
            var configs = Map.copyOf(image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, name)));
            if (!InternalTopics.contains(name))
                topics.put(name, new DeclaredTopic(name, topic.partitions().size(), configs));
        });
        return topics;
    }

    /// A topic that the cluster's settings protect from deletion stays.
    void delete(Collection<String> topics) {
        AdminResults.errorOf(admin.deleteTopics(topics).all());
        awaitMetadata();
    }

    void create(Collection<DeclaredTopic> topics) {
        short replicas = (short) nodes.size();
        var created = topics.stream()
                .map(topic -> new NewTopic(topic.name(), topic.partitions(), replicas).configs(topic.configs()))
                .toList();
        admin.createTopics(created)
                .values()
                .forEach((name, result) -> AdminResults.errorOf(result).ifPresent(error -> {
                    if (!(error instanceof TopicExistsException))
                        throw new IllegalStateException(
                                "cannot create the topic " + name + ": " + AdminResults.reason(error));
                }));
        awaitMetadata();
    }

    /// Leaves the topic with only these settings, unless the cluster rejects that change.
    void reconfigure(DeclaredTopic topic, Map<String, String> configs) {
        if (topic.configs().equals(configs)) return;
        var changes = Stream.concat(topic.configs().keySet().stream(), configs.keySet().stream())
                .distinct()
                .map(name -> new AlterConfigOp(
                        new ConfigEntry(name, configs.get(name)),
                        configs.containsKey(name) ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE))
                .toList();
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        AdminResults.errorOf(
                admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
        awaitMetadata();
    }

    /// Returns whether the condition came true in time.
    static boolean await(Duration timeout, BooleanSupplier condition) {
        long beginNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - beginNs >= timeout.toNanos()) return false;
            AdminResults.pause(5);
        }
        return true;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        var closing = nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::close, RunningNodes::inNewThread))
                .toList();
        closing.forEach(CompletableFuture::join);
    }

    private static void inNewThread(Runnable work) {
        new Thread(work).start();
    }
}
