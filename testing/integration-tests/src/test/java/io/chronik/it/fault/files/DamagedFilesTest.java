package io.chronik.it.fault.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import io.chronik.it.security.SecurityCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Each round damages one file of every partition of one node, and some of the node's own. The nightly run has
/// enough rounds for every kind of file, harm, role and moment.
@Tag("fault")
class DamagedFilesTest {

    private final ClusterProcess cluster =
            ClusterProcess.of(3, TempDirs.create("chronik-it-files"), new LoopbackNetwork(), DamagedFilesTest::setUp);
    private final FaultPlan plan = new FaultPlan();

    private enum Moment {
        AFTER_A_KILL,
        AFTER_A_CLEAN_STOP,
        WHILE_RUNNING
    }

    private static void setUp(NodeProcess node) {
        node.set("auto.leader.rebalance.enable", "false")
                .set("offsets.topic.num.partitions", "1")
                .set("transaction.state.log.num.partitions", "1")
                .set("log.retention.check.interval.ms", "1000")
                .set(
                        "chronik.storage.url",
                        node.directory().resolveSibling("store").toUri().toString());
    }

    @AfterEach
    void stop() {
        cluster.close();
        cluster.delete();
    }

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void everyRecordIsReadAndTheClusterHealsWhicheverFileIsDamaged() throws IOException {
        run(Soak.length(3, 330), false);
    }

    /// The engines of three nodes cost more than all the rest.
    @Test
    @Tag("nightly")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void queriesSeeEveryRecordWhicheverFileIsDamaged() throws IOException {
        run(Soak.length(3, 30), true);
    }

    private void run(int rounds, boolean hasQueries) throws IOException {
        Path admin = cluster.directory().resolve("admin");
        cluster.start().clientsUse(new SecurityCommands(admin, cluster).secure());
        MixedData data = new MixedData(cluster, admin.resolve("admin.properties"), hasQueries);
        data.write();

        for (int round = 0; round < rounds; round++) {
            // Given
            int controller = cluster.raftLeader();
            int victim =
                    round % 2 == 0 ? controller : cluster.others(controller).getFirst();
            Moment moment = Moment.values()[round % 3];
            plan.remember(cluster.node(victim).dataDir());
            int shift = round / 2;
            Set<String> led = lead(victim, partition -> (partition + shift) % 2 == 0);
            data.write();
            data.assertQueriesSeeAll(victim);

            // When
            if (moment == Moment.AFTER_A_KILL) cluster.node(victim).kill();
            if (moment == Moment.AFTER_A_CLEAN_STOP) cluster.node(victim).terminate();
            List<String> faults = plan.damage(
                    cluster.node(victim).dataDir(),
                    group -> moment
                            + ((group.matches(".*-\\d+") ? led.contains(group) : victim == controller)
                                    ? " on the leader"
                                    : " on a follower"));

            System.out.println("round " + round + ": " + faults + "; left: " + plan.untriedCount());

            // Then
            try {
                if (moment == Moment.WHILE_RUNNING) {
                    assertHeals(victim, data);
                    assertThat(cluster.node(victim).terminate()).isZero();
                }
                cluster.start();
                assertHeals(victim, data);
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(
                        "round " + round + " on node " + victim + ": " + failure + "\n" + String.join("\n", faults)
                                + "\n" + cluster.tails(),
                        failure);
            }
        }
    }

    private void assertHeals(int victim, MixedData data) {
        data.assertAllIsRead();
        cluster.awaitHealthy(3);
        lead(victim, _ -> true);
        data.assertAllIsRead();
        data.assertQueriesSeeAll(victim);
        ClusterProcess.await("health").untilAsserted(() -> data.chronik(victim, "cluster", "health"));
    }

    /// Makes `node` the leader of exactly the chosen partitions of each topic, and returns their directories' names.
    private Set<String> lead(int node, IntPredicate isChosen) {
        Admin admin = cluster.admin();
        Set<String> topics = Clients.get(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        List<Integer> nodeFirst =
                Stream.concat(Stream.of(node), cluster.others(node).stream()).toList();
        Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        Set<String> led = new HashSet<>();
        for (String topic : topics) {
            TopicDescription described = cluster.describe(topic);
            for (int i = 0; i < described.partitions().size(); i++) {
                orders.put(
                        new TopicPartition(topic, i),
                        Optional.of(new NewPartitionReassignment(isChosen.test(i) ? nodeFirst : nodeFirst.reversed())));
                if (isChosen.test(i)) led.add(described.topicId() + "-" + i);
            }
        }
        Clients.get(admin.alterPartitionReassignments(orders).all());
        ClusterProcess.await("the leaders").untilAsserted(() -> {
            Clients.get(
                    admin.electLeaders(ElectionType.PREFERRED, orders.keySet()).partitions());
            for (String topic : topics)
                assertThat(cluster.describe(topic).partitions())
                        .as(topic)
                        .allMatch(one ->
                                one.leader() != null && (one.leader().id() == node) == isChosen.test(one.partition()));
        });
        return led;
    }
}
