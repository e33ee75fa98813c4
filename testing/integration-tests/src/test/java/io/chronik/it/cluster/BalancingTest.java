package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.load.Pace;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.NodeProcess;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes grow to four under load. The commands are those of the manual page.
class BalancingTest extends ClusterTestBase {
    private static final int PARTITIONS = 12;

    @Override
    protected void setUp(NodeProcess node) {
        node.set("chronik.balancer.delay.ms", "500");
    }

    @Test
    void aFourthNodeGetsItsShareWithTheFewestMoves(@TempDir Path directory) throws Exception {
        // Given
        String topic = cluster.createTopic("orders", PARTITIONS, 3);
        Produced produced = new Produced(topic, PARTITIONS).add(cluster, 6_000);
        AtomicBoolean running = new AtomicBoolean(true);
        CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
            while (running.get()) {
                produced.add(cluster, 240);
                Pace.park(50_000_000);
            }
        });

        // When
        try {
            cluster.join(4, 1).start();
            ClusterProcess.await("even replicas and leaders").untilAsserted(() -> {
                assertThat(counts(topic, TopicPartitionInfo::replicas)).containsExactly(9L, 9L, 9L, 9L);
                assertThat(counts(topic, BalancingTest::leader)).containsExactly(3L, 3L, 3L, 3L);
            });
        } finally {
            running.set(false);
        }
        load.get();

        // Then
        produced.assertAllThere(cluster);
        try (ManualPage page = ManualPage.of("operations/balancing.md", directory)) {
            page.environment("CHRONIK_BOOTSTRAP", cluster.bootstrap()).replace("orders", topic);
            assertThat(page.runAsShown("--status").out()).contains("MOVED       9 partitions");
            rebalanceByHand(page, topic);
            changeReplicationFactors(page, topic);
            page.assertEveryCommandCovered();
        }
        produced.assertAllThere(cluster);
    }

    private void rebalanceByHand(ManualPage page, String topic) {
        page.runAsShown("--auto off");
        cluster.describe(topic).partitions().stream()
                .filter(partition -> partition.replicas().stream().anyMatch(node -> node.id() == 4))
                .limit(2)
                .forEach(partition -> Reassigning.move(cluster, topic, partition.partition(), List.of(1, 2, 3)));
        assertThat(page.runAsShown("--dry-run").out()).contains("replicas to copy");

        page.runAsShown("--throttle");

        awaitReplicas(topic, 9L, 9L, 9L, 9L);
        assertThat(page.run("--cancel").out()).contains("nothing to cancel");
    }

    private void changeReplicationFactors(ManualPage page, String topic) {
        page.runAsShown("--replication-factor 2");
        ClusterProcess.await("two replicas")
                .until(() -> cluster.describe(topic).partitions().stream()
                        .allMatch(one -> one.replicas().size() == 2));
        String single = cluster.createTopic("single", 4, 1);
        Produced produced = new Produced(single, 4).add(cluster, 400);
        page.runAsShown("chronik health");

        page.runAsShown("chronik cluster replicate");

        ClusterProcess.await("three replicas")
                .until(() -> cluster.describe(single).partitions().stream()
                        .allMatch(one -> one.isr().size() == 3));
        produced.add(cluster, 40).assertAllThere(cluster);
    }

    private void awaitReplicas(String topic, Long... expected) {
        ClusterProcess.await("even replicas")
                .untilAsserted(() ->
                        assertThat(counts(topic, TopicPartitionInfo::replicas)).containsExactly(expected));
    }

    private static List<Node> leader(TopicPartitionInfo partition) {
        return partition.leader() == null ? List.of() : List.of(partition.leader());
    }

    private Collection<Long> counts(String topic, Function<TopicPartitionInfo, List<Node>> holders) {
        return cluster.describe(topic).partitions().stream()
                .flatMap(partition -> holders.apply(partition).stream())
                .collect(Collectors.groupingBy(Node::id, Collectors.counting()))
                .values();
    }
}
