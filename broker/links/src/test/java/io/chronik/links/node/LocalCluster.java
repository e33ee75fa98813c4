package io.chronik.links.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.AdminResults;
import io.chronik.admin.link.LinkClient;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.TestPorts;
import io.chronik.server.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/// Real nodes in the test's process, with the clients that the tests of links need.
final class LocalCluster implements AutoCloseable {
    private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final String address;
    final Admin admin;
    final LinkClient links;

    LocalCluster(Path directory, int size, String... more) {
        List<Integer> ports = TestPorts.reserve(size);
        String voters = IntStream.range(0, size)
                .mapToObj(i -> (i + 1) + "@127.0.0.1:" + ports.get(i))
                .collect(Collectors.joining(","));
        List<CompletableFuture<Node>> starting = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            List<String> settings = new ArrayList<>(List.of(
                    "node.id=" + (i + 1),
                    "log.dirs=" + directory.resolve("node-" + i),
                    "listeners=PLAINTEXT://127.0.0.1:" + TestPorts.reserve(),
                    "chronik.internal.listener=127.0.0.1:" + ports.get(i),
                    "chronik.http.listener=off",
                    "chronik.sentinel.enable=false",
                    "chronik.link.sync.interval.ms=20",
                    "offsets.topic.num.partitions=1",
                    "transaction.state.log.num.partitions=1",
                    "group.initial.rebalance.delay.ms=0"));
            if (size > 1) settings.add("controller.quorum.voters=" + voters);
            settings.addAll(List.of(more));
            NodeConfig config =
                    new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE);
            starting.add(CompletableFuture.supplyAsync(
                    () -> Node.start(config, fatal::add),
                    task -> Thread.ofPlatform().start(task)));
        }
        starting.forEach(node -> nodes.add(node.join()));
        address = nodes.stream().map(LocalCluster::address).collect(Collectors.joining(","));
        admin = Admin.create(properties());
        links = new LinkClient(properties());
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    static String address(Node node) {
        return "127.0.0.1:" + node.ports().get("PLAINTEXT");
    }

    String address() {
        return address;
    }

    Map<String, Object> properties() {
        return new HashMap<>(Map.of("bootstrap.servers", address, "retry.backoff.ms", 10));
    }

    List<Node> nodes() {
        return nodes;
    }

    ClusterImage image() {
        return nodes.getFirst().context().image();
    }

    void stop(Node node) {
        nodes.remove(node);
        node.close();
    }

    void createTopic(String name, int partitions, Map<String, String> configs) {
        NewTopic topic = new NewTopic(name, partitions, (short) nodes.size()).configs(configs);
        AdminResults.await(admin.createTopics(List.of(topic)).all());
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> properties = properties();
        properties.put("linger.ms", 0);
        properties.putAll(more);
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    /// To partition 0. Returns the offset of the last record.
    long produce(String topic, int count) {
        try (var producer = producer(Map.of("enable.idempotence", false))) {
            for (int i = 1; i < count; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, 0, "key", "value"));
            }
            return AdminResults.await(producer.send(new ProducerRecord<>(topic, 0, "key", "value")))
                    .offset();
        }
    }

    /// Of partition 0.
    long endOffset(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        return AdminResults.await(admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition))
                .offset();
    }

    void commit(String group, String topic, OffsetAndMetadata offset) {
        AdminResults.await(admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), offset))
                .all());
    }

    @Nullable
    OffsetAndMetadata committed(String group, String topic) {
        return AdminResults.await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .get(new TopicPartition(topic, 0));
    }

    @Override
    public void close() {
        links.close();
        admin.close(Duration.ZERO);
        List<Thread> closing = nodes.stream()
                .map(node -> Thread.ofPlatform().start(node::close))
                .toList();
        for (Thread thread : closing)
            eventually(() -> assertThat(thread.isAlive()).isFalse());
        assertThat(fatal).isEmpty();
    }
}
