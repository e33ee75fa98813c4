package io.chronik.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.net.RawClient;
import io.chronik.net.RecordedRequest;
import io.chronik.protocol.AdminResults;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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

/// A [TestCluster] with the requests that the tests of queues need.
final class QueueCluster implements AutoCloseable {
    private final TestCluster nodes;
    final String address;
    final Admin admin;

    QueueCluster(Path directory, int size, String... more) {
        nodes = TestCluster.unstarted(directory, size, "share.coordinator.state.topic.num.partitions=1")
                .set(more)
                .start();
        address = nodes.bootstrapServers();
        admin = nodes.admin();
    }

    /// Unlike [TestCluster#eventually], it polls on the test's thread, and fails on an exception.
    static void eventually(ThrowingCallable assertion) {
        Awaitility.await()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(assertion::call);
    }

    Node node(int id) {
        return nodes.node(id);
    }

    int port(int nodeId) {
        return nodes.port(nodeId);
    }

    /// A topic of one partition, and the state of the group of the same name at offset 0.
    Uuid createQueue(String name, List<Integer> replicas) {
        Uuid id = AdminResults.await(admin.createTopics(List.of(new NewTopic(name, Map.of(0, replicas))))
                .topicId(name));
        for (Node node : nodes.nodes())
            eventually(() -> assertThat(node.context().image().topic(id)).isPresent());
        // The group coordinator learns of a topic a moment after its node.
        eventually(() -> assertThat(admin.alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), 0L))
                        .all())
                .succeedsWithin(Deadline.get()));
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
        nodes.close();
    }
}
