package io.chronik.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cluster that release 1145487 has damaged. Node 3 has copied the compacted topic `accounts`, and missed the start
/// of a leader epoch. So it let node 2 keep an aborted record, which has replaced a committed one. Node 2 is the
/// preferred leader, and only node 1 knows the epochs.
@Tag("cluster")
class WrongEpochsTest {
    private static final TopicPartition ACCOUNTS = new TopicPartition("accounts", 0);
    private static final Map<String, String> COMMITTED = Map.of("balance", "committed 100", "other", "later");

    private final FixedPlaces places = new FixedPlaces();
    private final Path directory = TempDirs.create("chronik-it-epochs");
    private final List<NodeProcess> nodes = new ArrayList<>();

    @BeforeEach
    void unpack() throws IOException {
        Samples.unpack("../damaged/wrong-epochs", directory);
        for (int id = 1; id <= 3; id++) {
            NodeProcess node = NodeProcess.in(directory.resolve("node-" + id), FixedPlaces.port(id))
                    .arguments("--node-id", Integer.toString(id), "--cluster", FixedPlaces.VOTERS)
                    .set("transaction.state.log.num.partitions", "1");
            Files.createDirectories(node.directory());
            Files.move(directory.resolve("d" + id), node.dataDir());
            nodes.add(node);
        }
    }

    @AfterEach
    void stop() {
        nodes.forEach(NodeProcess::close);
        TempDirs.delete(directory);
        places.close();
    }

    @Test
    void theReplicasBecomeEqualByThemselves() {
        startAll();

        assertReplicasBecomeEqual();

        chronik("scrub start --wait");
        assertThat(nodes).noneMatch(node -> node.hasLogged("replicas have different"));
    }

    @Test
    @Tag("nightly")
    void aRollingUpgradeUnderLoadEndsWithEqualReplicas() throws InterruptedException {
        // Given
        Path old = Path.of(Command.run(Duration.ofMinutes(20), List.of("./release.sh", "1145487"))
                .expectSuccess()
                .out()
                .strip());
        nodes.forEach(node -> node.launcher(old).environment("CHRONIK_CLASS_ARCHIVE", "off"));
        startAll();
        lead(2);
        assertThat(table()).containsEntry("balance", "aborted 900");
        chronik("topic create -p 3 -r 3 shop-input shop-output");

        // When
        try (ExactlyOnceLoad load = new ExactlyOnceLoad(nodes.getFirst());
                var producer = Clients.producer(nodes.getFirst())) {
            for (NodeProcess node : nodes.reversed()) {
                load.awaitProgress();
                assertThat(node.terminate()).isZero();
                Clients.get(producer.send(new ProducerRecord<>(ACCOUNTS.topic(), "other", "later")));
                node.thisBuild().start();
                chronik("cluster upgrade check --max-wait 90");
            }

            // Then
            assertReplicasBecomeEqual();
            chronik("cluster upgrade finalize");
            load.awaitProgress();
            load.finish();
        }
    }

    private void startAll() {
        for (var ready : nodes.stream().map(NodeProcess::launch).toList())
            assertThat(Clients.get(ready)).isTrue();
    }

    private void chronik(String arguments) {
        Cli.run(nodes.getFirst(), arguments.split(" ")).expectSuccess();
    }

    private void assertReplicasBecomeEqual() {
        Path quarantine = nodes.get(1).dataDir().resolve("quarantine");
        ClusterProcess.await("the quarantine of node 2")
                .untilAsserted(() -> assertThat(quarantine).isNotEmptyDirectory());
        ClusterProcess.await("the epochs of node 3").until(() -> nodes.get(2).hasLogged("corrected the leader epochs"));
        for (int id = 1; id <= 3; id++) {
            lead(id);
            assertThat(table()).as("node %d", id).isEqualTo(COMMITTED);
        }
    }

    private void lead(int id) {
        List<Integer> replicas = List.of(id, id % 3 + 1, (id + 1) % 3 + 1);
        try (Admin admin = Clients.admin(nodes.get(id - 1))) {
            ClusterProcess.await("node " + id + " as the leader")
                    .ignoreExceptions()
                    .until(() -> {
                        Clients.get(admin.alterPartitionReassignments(
                                        Map.of(ACCOUNTS, Optional.of(new NewPartitionReassignment(replicas))))
                                .all());
                        Clients.get(admin.electLeaders(ElectionType.PREFERRED, Set.of(ACCOUNTS))
                                .partitions());
                        var topics = Clients.get(
                                admin.describeTopics(Set.of(ACCOUNTS.topic())).allTopicNames());
                        TopicPartitionInfo state =
                                topics.values().iterator().next().partitions().getFirst();
                        return state.leader().id() == id && state.isr().size() == 3;
                    });
        }
    }

    private Map<String, String> table() {
        Map<String, String> table = new HashMap<>();
        try (var consumer = Clients.consumer(nodes.getFirst(), "isolation.level", "read_committed")) {
            Clients.readAll(consumer, ACCOUNTS.topic(), record -> table.put(record.key(), record.value()));
        }
        return table;
    }
}
