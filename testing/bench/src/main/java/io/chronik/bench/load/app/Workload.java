package io.chronik.bench.load.app;

/// What an application does: it produces keyed 1 KiB records to a topic, and `groups` consumer groups read them all.
///
/// @param rate records a second, or 0 for full speed
/// @param activePartitions how many of the partitions get records
public record Workload(int rate, int partitions, int activePartitions, int replicas, int groups) {
    /// The producer has its default settings.
    public static Workload fullSpeed(int partitions) {
        return new Workload(0, partitions, partitions, 1, 1);
    }

    /// The producer has `linger.ms=1`.
    public static Workload atRate(int rate, int partitions) {
        return new Workload(rate, partitions, partitions, 1, 1);
    }

    public Workload withGroups(int count) {
        return new Workload(rate, partitions, activePartitions, replicas, count);
    }

    public Workload withReplicas(int count) {
        return new Workload(rate, partitions, activePartitions, count, groups);
    }

    public Workload withIdlePartitions(int count) {
        return new Workload(rate, activePartitions + count, activePartitions, replicas, groups);
    }

    public boolean isFullSpeed() {
        return rate == 0;
    }
}
