package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.Rebalance;
import io.chronik.metadata.Rebalance.PartitionKey;
import java.util.ArrayList;
import java.util.List;

/// A partition while a plan is being made.
final class PlannedPartition {
    final PartitionKey key;

    /// Numbers the topics.
    final int topic;

    final List<Integer> before;
    final long sizeBytes;

    /// False if the partition must stay as it is. It still counts towards the load of its nodes.
    final boolean movable;

    /// Where the plan has put it so far, the preferred leader first.
    final List<Integer> replicas;

    PlannedPartition(PartitionKey key, int topic, List<Integer> before, long sizeBytes, boolean movable) {
        this.key = key;
        this.topic = topic;
        this.before = before;
        this.sizeBytes = sizeBytes;
        this.movable = movable;
        this.replicas = new ArrayList<>(before);
    }

    boolean isChanged() {
        return !replicas.equals(before);
    }

    Rebalance.Move move() {
        return new Rebalance.Move(key, before, replicas, sizeBytes);
    }
}
