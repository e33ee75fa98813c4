package io.chronik.metadata.controller.balancing;

import java.util.Collections;
import java.util.List;

/// Preferred leaderships. A move only reorders the partition's replicas, so it copies nothing.
final class LeaderLoad implements Load {
    @Override
    public List<Integer> holders(PlannedPartition partition) {
        return partition.replicas.isEmpty() ? List.of() : List.of(partition.replicas.getFirst());
    }

    @Override
    public boolean canMove(PlannedPartition partition, int from, int to) {
        return partition.replicas.getFirst() == from && partition.replicas.contains(to);
    }

    /// A partition that the plan changes anyway.
    @Override
    public boolean isPreferred(PlannedPartition partition, int from, int to) {
        return partition.isChanged();
    }

    @Override
    public void move(PlannedPartition partition, int from, int to) {
        Collections.swap(partition.replicas, 0, partition.replicas.indexOf(to));
    }
}
