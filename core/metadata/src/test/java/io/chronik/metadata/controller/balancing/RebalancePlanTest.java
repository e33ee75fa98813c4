package io.chronik.metadata.controller.balancing;

import static io.chronik.metadata.controller.balancing.TestCluster.GIB;
import static io.chronik.metadata.controller.balancing.TestCluster.spread;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.Rebalance;
import io.chronik.metadata.TopicImage;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RebalancePlanTest {
    private static final int SEEDS = 150 * Integer.getInteger("test.scale", 1);

    @Test
    void joinsEndWithinOneWithExactlyTheFewestMoves() {
        for (int seed = 0; seed < SEEDS; seed++) {
            // Given
            TestCluster cluster = grown(new Random(seed), 0, seed % 2 == 0);
            List<Integer> before = cluster.replicaCounts();

            // When
            RebalancePlan plan = cluster.decisions().plan();
            cluster.carryOut(plan);

            // Then
            assertThat(spread(cluster.replicaCounts())).as("seed %d", seed).isLessThanOrEqualTo(1);
            // A partition with one replica cannot pass its leadership on, which rarely costs one more.
            assertThat(spread(cluster.leaderCounts())).as("seed %d", seed).isLessThanOrEqualTo(seed % 2 == 0 ? 2 : 1);
            assertThat(copies(plan)).as("seed %d", seed).isEqualTo(fewestMoves(before, cluster.replicaCounts()));
            assertThat(cluster.decisions().plan().moves()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void withRacksThePlanIsAsEvenAsPossibleWithAtMostATenthMoreMovesThanTheOptimum() {
        for (int seed = 0; seed < SEEDS; seed++) {
            // Given
            Random random = new Random(seed);
            TestCluster cluster = grown(random, 2 + random.nextInt(3), seed % 2 == 0);
            OptimalBalance best = OptimalBalance.of(cluster);

            // When
            RebalancePlan plan = cluster.decisions().plan();
            cluster.carryOut(plan);

            // Then
            assertThat(plan.moves())
                    .as("seed %d", seed)
                    .allMatch(move -> rackCount(cluster, move.to()) >= rackCount(cluster, move.from()));
            assertThat(spread(cluster.replicaCounts())).as("seed %d", seed).isLessThanOrEqualTo(best.spread());
            assertThat(copies(plan)).as("seed %d", seed).isLessThanOrEqualTo(Math.ceilDiv(best.moves() * 11, 10));
            assertThat(cluster.decisions().plan().moves()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void everyTopicIsSpreadOverTheNewNodeToo() {
        // Given
        TestCluster cluster = new TestCluster(3);
        List.of("a", "b", "c").forEach(topic -> cluster.topic(topic, 12, 3));
        cluster.join(4, null);

        // When
        cluster.carryOut(cluster.decisions().plan());

        // Then
        for (TopicImage topic : cluster.image.topicsById().values()) {
            for (int node = 1; node <= 4; node++) {
                assertThat(cluster.image.replicas().replicasOn(node, topic.id()))
                        .isEqualTo(9);
            }
        }
    }

    @Test
    void theSmallestPartitionsMove() {
        // Given
        TestCluster cluster = new TestCluster(1);
        cluster.topic("a", 6, 1);
        cluster.join(2, null);
        cluster.reportDisks(key -> key.partition() % 2 == 0 ? GIB : 1, _ -> 0);

        // When
        RebalancePlan plan = cluster.decisions().plan();

        // Then
        assertThat(plan.moves()).extracting(move -> move.key().partition()).containsExactly(1, 3, 5);
    }

    @Test
    void leadersAreSpreadWithoutCopies() {
        // Given
        TestCluster cluster = new TestCluster(3);
        cluster.topic("a", Collections.nCopies(9, List.of(1, 2, 3)));

        // When
        RebalancePlan plan = cluster.decisions().plan();
        cluster.carryOut(plan);

        // Then
        assertThat(plan.moves()).hasSize(6).allMatch(Rebalance.Move::isReorder);
        assertThat(cluster.leaderCounts()).containsExactly(3, 3, 3);
    }

    @Test
    void aNodeInANewRackGetsTheReplicasThatSharedOne() {
        // Given
        TestCluster cluster = new TestCluster(0);
        List.of(1, 2).forEach(node -> cluster.join(node, "a"));
        cluster.join(3, "b");
        cluster.topic("t", List.of(List.of(1, 3), List.of(1, 2), List.of(2, 3), List.of(1, 3)));
        cluster.join(4, "c");

        // When
        cluster.carryOut(cluster.decisions().plan());

        // Then
        assertThat(cluster.keys())
                .allMatch(key -> rackCount(cluster, cluster.state(key).replicas()) == 2);
    }

    @Test
    @Tag("slow")
    void aHundredThousandPartitionsArePlanned() {
        // Given
        TestCluster cluster = new TestCluster(0);
        for (int node = 1; node <= 9; node++) cluster.join(node, "rack " + node % 3);
        for (int topic = 0; topic < 100; topic++) cluster.topic("t" + topic, 1_000, 3);
        for (int node = 10; node <= 12; node++) cluster.join(node, "rack " + node % 3);

        // When
        long startNs = System.nanoTime();
        RebalancePlan plan = cluster.decisions().plan();
        System.out.println("planned 100,000 partitions in " + (System.nanoTime() - startNs) / 1_000_000 + " ms");

        // Then
        assertThat(copies(plan)).isEqualTo(75_000);
    }

    /// Topics on two to six nodes, which one to three more have joined.
    private static TestCluster grown(Random random, int rackCount, boolean mixedFactors) {
        TestCluster cluster = new TestCluster(0);
        int nodeCount = 2 + random.nextInt(5);
        for (int node = 1; node <= nodeCount; node++)
            cluster.join(node, rackCount == 0 ? null : "r" + node % rackCount);
        int mostReplicas = Math.min(3, nodeCount);
        for (int topic = random.nextInt(5); topic >= 0; topic--) {
            cluster.topic(
                    "t" + topic,
                    1 + random.nextInt(16),
                    mixedFactors ? 1 + random.nextInt(mostReplicas) : mostReplicas);
        }
        for (int node = nodeCount + 1 + random.nextInt(3); node > nodeCount; node--) {
            cluster.join(node, rackCount == 0 ? null : "r" + random.nextInt(rackCount));
        }
        return cluster;
    }

    /// No plan reaches the counts `after`, on whichever nodes, with fewer moves than this.
    private static int fewestMoves(List<Integer> before, List<Integer> after) {
        List<Integer> from = before.stream().sorted().toList();
        List<Integer> to = after.stream().sorted().toList();
        return IntStream.range(0, from.size())
                .map(i -> Math.max(0, to.get(i) - from.get(i)))
                .sum();
    }

    private static int copies(RebalancePlan plan) {
        return plan.moves().stream().mapToInt(move -> move.added().size()).sum();
    }

    private static long rackCount(TestCluster cluster, List<Integer> replicas) {
        return replicas.stream()
                .map(node -> cluster.image.node(node).orElseThrow().rack())
                .distinct()
                .count();
    }
}
