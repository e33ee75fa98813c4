package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.controller.partitions.Racks;
import java.util.List;

/// Replicas. A move copies the partition, so it needs disk space, and it may never leave the partition in fewer racks.
record ReplicaLoad(Racks racks, DiskUsage disks) implements Load {
    @Override
    public List<Integer> holders(PlannedPartition partition) {
        return partition.replicas;
    }

    @Override
    public boolean canMove(PlannedPartition partition, int from, int to) {
        return partition.replicas.contains(from)
                && !partition.replicas.contains(to)
                && racks.gain(partition.replicas, from, to) >= 0
                && disks.fits(from, to, partition.sizeBytes);
    }

    /// A move that adds a rack, or that only redirects a copy which is already planned.
    @Override
    public boolean isPreferred(PlannedPartition partition, int from, int to) {
        return !partition.before.contains(from)
                || partition.before.contains(to)
                || racks.gain(partition.replicas, from, to) > 0;
    }

    @Override
    public void move(PlannedPartition partition, int from, int to) {
        partition.replicas.set(partition.replicas.indexOf(from), to);
        if (!partition.before.contains(from)) disks.reserve(from, -partition.sizeBytes);
        if (!partition.before.contains(to)) disks.reserve(to, partition.sizeBytes);
    }
}
