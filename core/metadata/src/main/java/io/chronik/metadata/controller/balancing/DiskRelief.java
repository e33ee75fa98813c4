package io.chronik.metadata.controller.balancing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Plans the moves that take filling disks down to their lower mark. Each replica goes to the emptiest disk that it
/// fits on.
final class DiskRelief {
    private final List<Integer> nodes;
    private final ReplicaLoad replicas;
    private final DiskUsage disks;

    DiskRelief(List<Integer> nodes, ReplicaLoad replicas) {
        this.nodes = nodes;
        this.replicas = replicas;
        this.disks = replicas.disks();
    }

    /// `smallestFirst` are the partitions that can move now.
    void plan(List<PlannedPartition> smallestFirst) {
        List<Integer> filling = new ArrayList<>(disks.filling());
        filling.sort(Comparator.<Integer>comparingDouble(disks::plannedShare).reversed());
        while (!filling.isEmpty()) {
            int fullest = filling.getFirst();
            List<Integer> sources =
                    nodes.stream().filter(node -> disks.isShared(node, fullest)).toList();
            relieve(sources, disks.excessBytes(fullest), smallestFirst);
            filling.removeAll(sources);
        }
    }

    /// Takes the largest partitions that do not overshoot, for few moves, and then the smallest of the others.
    private void relieve(List<Integer> sources, long excessBytes, List<PlannedPartition> smallestFirst) {
        long leftBytes = excessBytes;
        for (PlannedPartition partition : smallestFirst.reversed()) {
            if (partition.sizeBytes <= leftBytes && moveOff(sources, partition)) leftBytes -= partition.sizeBytes;
        }
        for (PlannedPartition partition : smallestFirst) {
            if (leftBytes > 0 && moveOff(sources, partition)) leftBytes -= partition.sizeBytes;
        }
    }

    private boolean moveOff(List<Integer> sources, PlannedPartition partition) {
        if (partition.sizeBytes == 0) return false;
        for (int from : sources) {
            if (!partition.replicas.contains(from)) continue;
            Optional<Integer> target = nodes.stream()
                    .filter(to -> disks.relieves(from, to, partition.sizeBytes))
                    .filter(to -> replicas.canMove(partition, from, to))
                    .min(Comparator.comparingDouble(disks::plannedShare));
            if (target.isEmpty()) continue;
            replicas.move(partition, from, target.get());
            return true;
        }
        return false;
    }
}
