package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.simulator.environment.SimulatedProcess;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A slow but healthy cluster keeps its leaders and its clients. The simulated session timeout is 300 ms.
@Tag("simulation")
class OverloadSimulationTest {
    private static final long SETTLED_MS = 2_500;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aPauseOfAllNodesChangesNothing(long seed) {
        // Given
        Cluster cluster = settled(seed);
        Standing before = Standing.of(cluster);

        // When
        cluster.nodes().forEach(node -> process(node).stop());
        cluster.runFor(3_000);
        cluster.nodes().forEach(node -> process(node).resume());
        cluster.runFor(400);

        // Then
        assertThat(Standing.of(cluster)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void stallsOfSingleNodesOnAnOverloadedMachineChangeNothing(long seed) {
        // Given
        Cluster cluster = overloaded(seed);
        Standing before = Standing.of(cluster);

        // When
        for (SimulatedNode node : cluster.nodes()) {
            boolean controls = cluster.quorum().leader().orElseThrow().node() == node.id();
            process(node).stop();
            // Longer than the timeouts: the quorum waits 30 to 200 ms for its leader.
            cluster.runFor(controls ? 220 : 600);
            process(node).resume();
            cluster.runFor(200);
        }

        // Then
        assertThat(Standing.of(cluster)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aNodeThatHangsOnAnOverloadedMachineIsFencedInTheEnd(long seed) {
        // Given
        Cluster cluster = overloaded(seed);

        // When
        process(cluster.node(1)).stop();
        cluster.runFor(5_000);

        // Then
        assertThat(cluster.image().node(1).orElseThrow().fenced()).isTrue();
    }

    /// What a failover changes.
    private record Standing(int controllerEpoch, List<Integer> leaderEpochs, List<Integer> clientDrops) {
        static Standing of(Cluster cluster) {
            return new Standing(
                    cluster.quorum().epoch(),
                    IntStream.range(0, cluster.topics().count())
                            .mapToObj(index -> cluster.state(index).leaderEpoch())
                            .toList(),
                    cluster.nodes().stream().map(SimulatedNode::clientDropCount).toList());
        }
    }

    private static Cluster overloaded(long seed) {
        Cluster cluster = settled(seed);
        cluster.setRunnablePerCpu(20);
        cluster.runFor(200);
        return cluster;
    }

    /// Without faults, and after leadership has moved to the preferred replicas.
    private static Cluster settled(long seed) {
        Cluster cluster = new Cluster(Preset.CLUSTER.draw(seed));
        cluster.network().calmDown();
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.quorum().begin();
        cluster.runFor(SETTLED_MS);
        return cluster;
    }

    private static SimulatedProcess process(SimulatedNode node) {
        return node.running().orElseThrow().process();
    }
}
