package io.chronik.links.node;

import io.chronik.admin.link.LinkClient;
import io.chronik.metadata.ClusterImage;
import io.chronik.protocol.AdminResults;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/// A [TestCluster] with the clients that the tests of links need.
final class LocalCluster implements AutoCloseable {
    private final TestCluster nodes;
    final Admin admin;
    final LinkClient links;

    LocalCluster(Path directory, int size, String... more) {
        nodes = TestCluster.unstarted(
                        directory, size, "chronik.link.sync.interval.ms=20", "group.initial.rebalance.delay.ms=0")
                .set(more)
                .start();
        admin = nodes.admin();
        links = new LinkClient(properties());
    }

    static String address(Node node) {
        return "127.0.0.1:" + node.ports().get("PLAINTEXT");
    }

    String address() {
        return nodes.bootstrapServers();
    }

    Map<String, Object> properties() {
        return nodes.properties();
    }

    List<Node> nodes() {
        return nodes.nodes();
    }

    ClusterImage image() {
        return nodes().getFirst().context().image();
    }

    void restart() {
        nodes.stop();
        nodes.start();
    }

    void stop(Node node) {
        nodes.stop(node.context().cluster().nodeId());
    }

    void createTopic(String name, int partitions, Map<String, String> configs) {
        NewTopic topic = new NewTopic(name, partitions, (short) nodes().size()).configs(configs);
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
        nodes.close();
    }
}
