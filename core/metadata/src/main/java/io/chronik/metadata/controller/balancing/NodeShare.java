package io.chronik.metadata.controller.balancing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// How much of a [Load] one node carries: in all, by replication factor and by topic.
final class NodeShare {
    /// The partitions of one topic that have the same replication factor.
    record Group(int topic, int replicationFactor) {
        static Group of(PlannedPartition partition) {
            return new Group(partition.topic, partition.before.size());
        }
    }

    final int id;

    /// The movable partitions that the node held at first, each group's from the smallest.
    final Map<Group, List<PlannedPartition>> candidates = new LinkedHashMap<>();

    private final Map<Group, Integer> byGroup = new HashMap<>();
    private final Map<Integer, Integer> byReplicationFactor = new HashMap<>();
    private int count;

    NodeShare(int id) {
        this.id = id;
    }

    /// Call it in the order of the partitions' sizes.
    void hold(PlannedPartition partition) {
        add(partition, 1);
        if (partition.movable) {
            candidates
                    .computeIfAbsent(Group.of(partition), _ -> new ArrayList<>())
                    .add(partition);
        }
    }

    void add(PlannedPartition partition, int change) {
        count += change;
        byGroup.merge(Group.of(partition), change, Integer::sum);
        byReplicationFactor.merge(partition.before.size(), change, Integer::sum);
    }

    int count() {
        return count;
    }

    int count(Group group) {
        return byGroup.getOrDefault(group, 0);
    }

    int countWithFactor(int replicationFactor) {
        return byReplicationFactor.getOrDefault(replicationFactor, 0);
    }
}
