package io.chronik.simulator;

import io.chronik.replication.Partition;

/// One replica of one partition in one process.
public record Replica(int partitionIndex, SimulatedNode node, int incarnation, Partition partition) {
    /// The process of its node, which must be up.
    public SimulatedNode.RunningNode running() {
        return node.running().orElseThrow();
    }

    @Override
    public String toString() {
        return "partition " + partitionIndex + " on node " + node.id() + " (process " + incarnation + ")";
    }
}
