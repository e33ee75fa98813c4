package io.chronik.cli.restore;

import static io.chronik.server.TestCluster.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.cli.Chronik;
import io.chronik.harness.Deadline;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import io.chronik.protocol.AdminResults;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import picocli.CommandLine;

/// A [TestCluster] of one node with all features, and clients for it.
final class LocalNode implements AutoCloseable {
    record Result(int exitCode, String out, String err) {}

    private final Deque<Runnable> clients = new ArrayDeque<>();
    private final TestCluster cluster;
    private final Node node;
    private final String address;
    final Admin admin;

    LocalNode(Path directory, String... more) {
        cluster = TestCluster.unstarted(
                        directory,
                        1,
                        "log.dirs=" + directory,
                        "chronik.backup.interval.ms=1000",
                        "log.retention.check.interval.ms=100",
                        "offsets.topic.num.partitions=2",
                        "share.coordinator.state.topic.num.partitions=1",
                        "group.initial.rebalance.delay.ms=0",
                        "group.share.min.heartbeat.interval.ms=50",
                        "group.share.heartbeat.interval.ms=50",
                        "group.share.assignment.interval.ms=0")
                .set(more)
                .start();
        node = cluster.node(1);
        address = cluster.address(1);
        admin = Admin.create(properties(Map.of()));
    }

    ClusterImage image() {
        return node.context().image();
    }

    void commit(Command command) {
        AdminResults.await(ControllerDecision.here(
                node.context().cluster().metadata(), _ -> new Decision<>(List.of(command), true)));
    }

    ShareStateAdmin shareStates() {
        return node.context().cluster().coordinators().shareStates();
    }

    List<String> findings() {
        return node.context().node().health().findings();
    }

    Map<String, Object> properties(Map<String, Object> more) {
        Map<String, Object> properties = new HashMap<>(
                Map.of("bootstrap.servers", address, "retry.backoff.ms", 10, "enable.metrics.push", false));
        properties.putAll(more);
        return properties;
    }

    Result run(String... arguments) {
        return runAlone(
                Stream.concat(Stream.of(arguments), Stream.of("-b", address)).toArray(String[]::new));
    }

    /// The output of a command that must succeed. Its arguments are separated by spaces.
    String output(String command) {
        Result result = run(command.split(" "));
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.out();
    }

    /// A time after all that has happened, and before all that follows.
    static Instant between() {
        long timeMs = System.currentTimeMillis() + 1;
        eventually(() -> assertThat(System.currentTimeMillis()).isGreaterThan(timeMs));
        return Instant.ofEpochMilli(timeMs);
    }

    static Result runAlone(String... all) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine command =
                Chronik.commandLine(all).setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        return new Result(command.execute(all), out.toString(), err.toString());
    }

    void createTopic(String name, Map<String, String> configs) {
        AdminResults.await(admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs)))
                .all());
    }

    /// Stays open until the node has stopped.
    KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> properties = properties(more);
        properties.put("linger.ms", 0);
        var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
        clients.push(() -> producer.close(Duration.ZERO));
        return producer;
    }

    /// Stays open until the node has stopped, so it never leaves its group.
    KafkaConsumer<String, String> consumer(Map<String, Object> more) {
        Map<String, Object> properties = properties(more);
        properties.putAll(Map.of(
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false,
                "fetch.max.wait.ms",
                10,
                "isolation.level",
                "read_committed"));
        var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        clients.push(() -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        return consumer;
    }

    /// The committed values of the topic's only partition, as `offset=value`.
    List<String> read(String topic) {
        return read(new TopicPartition(topic, 0));
    }

    List<String> read(TopicPartition partition) {
        KafkaConsumer<String, String> consumer = consumer(Map.of());
        consumer.assign(List.of(partition));
        long endOffset = requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
        List<String> values = new ArrayList<>();
        long deadlineNs = System.nanoTime() + Deadline.get().toNanos();
        while (consumer.position(partition) < endOffset && System.nanoTime() < deadlineNs) {
            consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.offset() + "=" + record.value()));
        }
        return values;
    }

    /// Waits for a backup point with all that is committed now, and with the current log start offsets.
    void awaitBackup(String url) {
        Map<TopicIdPartition, PartitionView> views = new HashMap<>();
        for (Partition partition : node.context().cluster().replicas().all())
            views.put(partition.id(), partition.view());
        try (ObjectStore store = ObjectStores.open(url, StoreOptions.DEFAULTS)) {
            eventually(() -> {
                BackupPoint point = new BackupPoints(store).newest(null);
                assertThat(point.clusterId())
                        .isEqualTo(node.context().cluster().metadata().clusterId());
                assertThat(point.image().security().acls())
                        .isEqualTo(image().security().acls());
                views.forEach((id, view) -> {
                    RemoteLog log = point.image().tiers().remoteLog(id.topicId(), id.partition());
                    assertThat(log.endOffset()).as("%s", id).isGreaterThanOrEqualTo(view.highWatermark());
                    assertThat(log.startOffset()).as("%s", id).isGreaterThanOrEqualTo(view.startOffset());
                });
            });
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        try {
            cluster.close();
        } finally {
            while (!clients.isEmpty()) clients.pop().run();
        }
    }
}
