package io.chronik.it.connect;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import io.chronik.it.transactions.Visible;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// MirrorMaker 2 copies a topic with transactions to another cluster exactly once, although it and a node are
/// killed. A consumer group then continues on the target cluster.
@Tag("ecosystem")
class MirrorMakerTest {
    private static final int TRANSACTIONS = 300;
    private static final int EACH = 20;
    private static final String TOPIC = "mirrored";
    private static final String GROUP = "readers";

    private final Path directory = TempDirs.create("chronik-it-mirror");
    private final List<String> committed = new ArrayList<>();

    @Test
    void aTopicAndItsReadersMoveToAnotherCluster() {
        try (ClusterProcess home =
                        ClusterProcess.of(1, directory.resolve("home")).start();
                ClusterProcess away =
                        ClusterProcess.of(1, directory.resolve("away")).start();
                Service mirror = Worker.of(
                        "org.apache.kafka.connect.mirror.MirrorMaker", directory, "mirror", settings(home, away))) {
            Clients.get(home.admin()
                    .createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)))
                    .all());
            write(home, 0);
            mirror.start();
            awaitMore(away, 0, mirror);
            mirror.kill();
            mirror.start();
            awaitMirrored(away, mirror);

            int read = readSome(home);
            int before = copied(away);
            write(home, TRANSACTIONS);
            awaitMore(away, before, mirror);
            away.node(1).kill();
            away.start();
            awaitMirrored(away, mirror);

            OffsetAndMetadata offset = awaitGroup(away);
            List<String> rest = rest(away, committed.getLast());
            assertThat(offset.offset()).isPositive();
            assertThat(rest).as("goes on where it was, or before").hasSizeGreaterThanOrEqualTo(committed.size() - read);
            assertThat(rest).isEqualTo(committed.subList(committed.size() - rest.size(), committed.size()));
        }
        TempDirs.delete(directory);
    }

    private static Map<String, String> settings(ClusterProcess home, ClusterProcess away) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "clusters", "home,away",
                "home.bootstrap.servers", home.bootstrap(),
                "away.bootstrap.servers", away.bootstrap(),
                "home->away.enabled", "true",
                "home->away.topics", TOPIC,
                "home->away.groups", GROUP,
                "replication.policy.class", "org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
                "sync.topic.acls.enabled", "false",
                "replication.factor", "1"));
        settings.putAll(Map.of(
                "home.consumer.isolation.level", "read_committed",
                "away.exactly.once.source.support", "enabled",
                "dedicated.mode.enable.internal.rest", "true",
                "listeners", "http://127.0.0.1:" + Ports.free(1),
                "sync.group.offsets.enabled", "true",
                "sync.group.offsets.interval.seconds", "1",
                "emit.checkpoints.interval.seconds", "1",
                "refresh.topics.interval.seconds", "2",
                "refresh.groups.interval.seconds", "2",
                "offset.lag.max", "10"));
        for (String topic : List.of("checkpoints", "heartbeats", "offset-syncs")) {
            settings.put(topic + ".topic.replication.factor", "1");
        }
        for (String kind : List.of("config", "offset", "status")) {
            settings.put(kind + ".storage.replication.factor", "1");
        }
        return settings;
    }

    private void write(ClusterProcess home, int first) {
        try (KafkaProducer<String, String> producer = Clients.producer(home, "transactional.id", "writer")) {
            producer.initTransactions();
            for (int number = first; number < first + TRANSACTIONS; number++) {
                List<String> values = new ArrayList<>();
                for (int i = 0; i < EACH; i++) values.add("record " + number + " " + i);
                producer.beginTransaction();
                for (String value : values) {
                    var _ = producer.send(new ProducerRecord<>(TOPIC, value));
                }
                producer.flush();
                if (number % 5 == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    committed.addAll(values);
                }
            }
        }
    }

    private static int copied(ClusterProcess away) {
        return Visible.values(away, TOPIC, READ_COMMITTED).stream()
                .mapToInt(List::size)
                .sum();
    }

    private static void awaitMore(ClusterProcess away, int before, Service mirror) {
        ClusterProcess.await("a part of the copy")
                .untilAsserted(() -> assertThat(copied(away)).as(mirror::tail).isGreaterThan(before));
    }

    private void awaitMirrored(ClusterProcess away, Service mirror) {
        ClusterProcess.await("the copy")
                .untilAsserted(() -> assertThat(Visible.values(away, TOPIC, READ_COMMITTED))
                        .as(mirror::tail)
                        .containsExactly(committed));
    }

    /// Returns how many records the group has read.
    private static int readSome(ClusterProcess home) {
        try (var consumer = Clients.consumer(
                home, "group.id", GROUP, "isolation.level", "read_committed", "max.poll.records", 100)) {
            consumer.subscribe(List.of(TOPIC));
            int read = Clients.poll(consumer, TRANSACTIONS * EACH / 2).size();
            consumer.commitSync();
            return read;
        }
    }

    private static OffsetAndMetadata awaitGroup(ClusterProcess away) {
        return ClusterProcess.await("the group's offset")
                .until(
                        () -> Clients.get(away.admin()
                                        .listConsumerGroupOffsets(GROUP)
                                        .partitionsToOffsetAndMetadata())
                                .get(new TopicPartition(TOPIC, 0)),
                        Objects::nonNull);
    }

    /// What the group reads there, to `last`.
    private static List<String> rest(ClusterProcess away, String last) {
        List<String> rest = new ArrayList<>();
        try (var consumer = Clients.consumer(
                away, "group.id", GROUP, "isolation.level", "read_committed", "auto.offset.reset", "none")) {
            consumer.subscribe(List.of(TOPIC));
            while (rest.isEmpty() || !rest.getLast().equals(last)) {
                Clients.poll(consumer, 1).stream().map(ConsumerRecord::value).forEach(rest::add);
            }
        }
        return rest;
    }
}
