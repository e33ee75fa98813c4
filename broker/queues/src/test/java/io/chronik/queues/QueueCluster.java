package io.chronik.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.AdminResults;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.RawClient;
import io.chronik.net.RecordedRequest;
import io.chronik.net.TestPorts;
import io.chronik.server.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;

/// Real nodes in the test's process.
final class QueueCluster implements AutoCloseable {
    private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    private final List<Node> nodes;
    final String address;
    final Admin admin;

    QueueCluster(Path directory, int size, String... more) {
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
                    "offsets.topic.num.partitions=1",
                    "share.coordinator.state.topic.num.partitions=1"));
            if (size > 1) settings.add("controller.quorum.voters=" + voters);
            settings.addAll(List.of(more));
            NodeConfig config =
                    new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE);
            starting.add(CompletableFuture.supplyAsync(
                    () -> Node.start(config, fatal::add),
                    task -> Thread.ofPlatform().start(task)));
        }
        nodes = starting.stream().map(CompletableFuture::join).toList();
        address = IntStream.rangeClosed(1, size)
                .mapToObj(id -> "127.0.0.1:" + port(id))
                .collect(Collectors.joining(","));
        admin = Admin.create(Map.of("bootstrap.servers", address, "retry.backoff.ms", 10));
    }

    static void eventually(ThrowingCallable assertion) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(assertion::call);
    }

    Node node(int id) {
        return nodes.get(id - 1);
    }

    int port(int nodeId) {
        return Objects.requireNonNull(node(nodeId).ports().get("PLAINTEXT"));
    }

    /// A topic of one partition, and the state of the group of the same name at offset 0.
    Uuid createQueue(String name, List<Integer> replicas) {
        Uuid id = AdminResults.await(admin.createTopics(List.of(new NewTopic(name, Map.of(0, replicas))))
                .topicId(name));
        for (Node node : nodes)
            eventually(() -> assertThat(node.context().image().topic(id)).isPresent());
        // The group coordinator learns of a topic a moment after its node.
        eventually(() -> assertThat(admin.alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), 0L))
                        .all())
                .succeedsWithin(Duration.ofSeconds(30)));
        return id;
    }

    /// Each record is a batch of its own.
    void produce(String topic, int count, int valueBytes) {
        Map<String, Object> properties =
                Map.of("bootstrap.servers", address, "enable.idempotence", false, "batch.size", 0, "linger.ms", 0);
        try (var producer = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
            IntStream.range(0, count)
                    .mapToObj(_ -> producer.send(new ProducerRecord<>(topic, new byte[valueBytes])))
                    .toList()
                    .forEach(AdminResults::await);
        }
    }

    RawClient connect(int nodeId) throws IOException {
        return new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(nodeId)));
    }

    static ShareFetchResponseData ask(RawClient client, ShareFetchRequestData data) throws IOException {
        return (ShareFetchResponseData) ask(client, ApiKeys.SHARE_FETCH, data);
    }

    static ShareAcknowledgeResponseData ask(RawClient client, ShareAcknowledgeRequestData data) throws IOException {
        return (ShareAcknowledgeResponseData) ask(client, ApiKeys.SHARE_ACKNOWLEDGE, data);
    }

    private static ApiMessage ask(RawClient client, ApiKeys api, ApiMessage data) throws IOException {
        AbstractRequest request = RecordedRequest.received(api, api.latestVersion(), data);
        return client.send(request, 1).receive(request, 1).data();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        for (Thread closing : nodes.stream()
                .map(node -> Thread.ofPlatform().start(node::close))
                .toList()) eventually(() -> assertThat(closing.isAlive()).isFalse());
        assertThat(fatal).isEmpty();
    }
}
