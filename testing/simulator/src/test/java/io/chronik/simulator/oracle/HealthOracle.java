package io.chronik.simulator.oracle;

import io.chronik.metadata.PartitionImage;
import io.chronik.protocol.health.IsrState;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Replica;
import io.chronik.simulator.SimulatedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Compares the model with the sources of health's findings on partitions: ISRs, offline replicas, damage, disputes
/// and abandoned compactions.
///
/// - E1: while health has no finding, every replica on a sound disk has all committed offsets.
/// - E2: once the model has accepted the cluster, health has no finding.
public record HealthOracle(Cluster cluster) implements Activity {
    private static final int PERIOD_MS = 100;

    @Override
    public void start() {
        if (anyFinding().isEmpty()) cluster.replicas().forEach(this::checkComplete);
        cluster.time().afterMs(PERIOD_MS, this::start);
    }

    private void checkComplete(Replica replica) {
        int index = replica.partitionIndex();
        int node = replica.node().id();
        PartitionImage state = cluster.state(index);
        if (!state.replicas().contains(node)
                || state.adding().contains(node)
                || cluster.badMachine().mayLoseData(node)
                || cluster.oracle().isUnclean(index)) return;
        long endOffset = replica.partition().view().log().endOffset();
        Oracle.check(
                endOffset >= cluster.oracle().committedEndOffset(index),
                "E1: health has no finding, and %s ends at %d",
                replica,
                endOffset);
    }

    @Override
    public void finish() {
        cluster.await("E2: health reports a sound cluster", this::anyFinding);
    }

    private Optional<?> anyFinding() {
        List<Object> findings = new ArrayList<>();
        for (int index = 0; index < cluster.topics().count(); index++) {
            if (cluster.topics().isAwaited(cluster.image(), index)) continue;
            PartitionImage state = cluster.state(index);
            if (!state.hasLeader()
                    || !new IsrState(state.replicas(), state.adding(), state.isr())
                            .missing()
                            .isEmpty()) return Optional.of(state);
        }
        for (SimulatedNode node : cluster.nodes()) {
            SimulatedNode.RunningNode running = node.running().orElse(null);
            if (running == null || running.registry().lost().offlineCount() > 0)
                return Optional.of("node " + node.id() + " is down or has offline replicas");
            findings.addAll(running.repairs().status().ranges());
            findings.addAll(running.registry().maintenance().compactions().abandoned());
            findings.addAll(running.registry().replicaSpace().findings());
        }
        cluster.replicas()
                .forEach(replica -> replica.partition().view().dispute().ifPresent(findings::add));
        return findings.stream().findFirst();
    }
}
