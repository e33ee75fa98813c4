package io.chronik.bench.load.app;

import org.apache.kafka.common.record.internal.CompressionType;

/// What an application does: it produces keyed 1 KiB records to a topic, and `groups` consumer groups read them all.
///
/// @param rate records a second, or 0 for full speed
/// @param activePartitions how many of the partitions get records
/// @param isSecured whether the clients connect as [SecuredAccess#APPLICATION]
public record Workload(
        int rate,
        int partitions,
        int activePartitions,
        int replicas,
        int groups,
        boolean isSecured,
        CompressionType compression) {
    /// The producer has its default settings.
    public static Workload fullSpeed(int partitions) {
        return new Workload(0, partitions, partitions, 1, 1, false, CompressionType.NONE);
    }

    /// The producer has `linger.ms=1`.
    public static Workload atRate(int rate, int partitions) {
        return new Workload(rate, partitions, partitions, 1, 1, false, CompressionType.NONE);
    }

    public Workload withGroups(int count) {
        return new Workload(rate, partitions, activePartitions, replicas, count, isSecured, compression);
    }

    public Workload withReplicas(int count) {
        return new Workload(rate, partitions, activePartitions, count, groups, isSecured, compression);
    }

    public Workload withIdlePartitions(int count) {
        return new Workload(rate, activePartitions + count, activePartitions, replicas, groups, isSecured, compression);
    }

    public Workload secured() {
        return new Workload(rate, partitions, activePartitions, replicas, groups, true, compression);
    }

    /// The values are then JSON text, and not random bytes.
    public Workload withCompression(CompressionType type) {
        return new Workload(rate, partitions, activePartitions, replicas, groups, isSecured, type);
    }

    public boolean isFullSpeed() {
        return rate == 0;
    }
}
