package io.chronik.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two of three disks are lost, with all replicas of some topics and of most group offsets.
@Tag("cluster")
class RecoverFromStoreTest {
    private static final List<Integer> LOST = List.of(2, 3);

    /// One in each partition of the offsets.
    private static final List<String> GROUPS = List.of("a", "b", "c");

    private static final Map<String, Map<String, String>> TOPICS = Map.of(
            "plain",
            Map.of(),
            "table",
            Map.of("cleanup.policy", "compact"),
            "tiered",
            Map.of("remote.storage.enable", "true"));

    private final Path directory = TempDirs.create("chronik-it-recover-from-store");
    private final ClusterProcess cluster = ClusterProcess.of(
            3,
            directory,
            new LoopbackNetwork(),
            node -> node.set("chronik.storage.url", "file://" + directory.resolve("store"))
                    .set("chronik.backup.enable", "true")
                    .set("chronik.backup.interval.ms", "4000")
                    .set("offsets.topic.num.partitions", "3")
                    .set("offsets.topic.replication.factor", "1"));
    private final NodeProcess survivor = cluster.node(1);

    @AfterEach
    void stop() {
        cluster.close();
        TempDirs.delete(directory);
    }

    @Test
    void recordsAndGroupOffsetsReturnFromTheStoreAndStayInTheBackup() {
        // Given
        cluster.start().awaitHealthy(3);
        TOPICS.forEach(this::fill);
        TOPICS.keySet().forEach(this::commit);
        chronik("backup", "now");
        cluster.ids().forEach(id -> cluster.node(id).kill());

        // When
        assertThat(RecoverCommandLine.run(List.of(survivor.dataDir()), "--yes")
                        .expectSuccess()
                        .out())
                .containsPattern("__consumer_offsets .*from-store");
        cluster.start(List.of(1));

        // Then
        for (String group : GROUPS) {
            try (var consumer = Clients.consumer(survivor, "group.id", group, "auto.offset.reset", "none")) {
                for (String topic : TOPICS.keySet()) {
                    consumer.assign(List.of(new TopicPartition(topic, 0)));
                    assertThat(consumer.poll(Duration.ofSeconds(60)))
                            .as("%s of %s", topic, group)
                            .extracting(ConsumerRecord::value)
                            .containsExactly("v2");
                }
            }
        }
        chronik("backup", "now");
        for (String topic : TOPICS.keySet())
            assertThat(chronik("topic", "restore", topic, "--backup", "--as", "copy", "--dry-run"))
                    .containsPattern("copy +0 +0 +3 ");
    }

    @Test
    void whatTheLostNodesBackedUpAfterTheSurvivorWentDownReturnsToo() {
        // Given
        cluster.start().awaitHealthy(3);
        TOPICS.forEach(this::fill);
        chronik("backup", "now");
        assertThat(survivor.terminate()).isZero();
        try (var producer = Clients.producer(cluster.node(2))) {
            for (String topic : TOPICS.keySet()) Clients.get(producer.send(new ProducerRecord<>(topic, "k3", "v3")));
        }
        Clients.get(cluster.admin()
                .createPartitions(Map.of("plain", NewPartitions.increaseTo(2, List.of(LOST))))
                .all());
        chronik(cluster.node(2), "topic", "create", "later", "--replication-factor", "2");
        chronik(cluster.node(2), "backup", "now");
        LOST.forEach(id -> cluster.node(id).kill());

        // When
        assertThat(RecoverCommandLine.run(List.of(survivor.dataDir()), "--yes")
                        .expectSuccess()
                        .out())
                .contains("this metadata lacks: later")
                .containsPattern("plain +1 ");
        cluster.start(List.of(1));

        // Then
        for (String topic : TOPICS.keySet()) {
            List<String> values = new ArrayList<>();
            try (var consumer = Clients.consumer(survivor, "auto.offset.reset", "earliest")) {
                consumer.assign(List.of(new TopicPartition(topic, 0)));
                await().untilAsserted(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                    assertThat(values).as(topic).containsExactly("v0", "v1", "v2", "v3");
                });
            }
        }
        chronik("storage", "claim", "--force");
        chronik("backup", "now");
    }

    private void fill(String topic, Map<String, String> configs) {
        Clients.get(cluster.admin()
                .createTopics(List.of(new NewTopic(topic, Map.of(0, LOST)).configs(configs)))
                .all());
        try (var producer = Clients.producer(cluster)) {
            for (int i = 0; i < 3; i++) Clients.get(producer.send(new ProducerRecord<>(topic, "k" + i, "v" + i)));
        }
    }

    private void commit(String topic) {
        var commit = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(2, Optional.of(0), ""));
        for (String group : GROUPS)
            Clients.get(cluster.admin().alterConsumerGroupOffsets(group, commit).all());
    }

    private String chronik(String... arguments) {
        return chronik(survivor, arguments);
    }

    private static String chronik(NodeProcess node, String... arguments) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of(arguments));
        command.addAll(List.of("-b", node.bootstrap()));
        return Command.run(Deadline.get(), command).expectSuccess().out();
    }
}
