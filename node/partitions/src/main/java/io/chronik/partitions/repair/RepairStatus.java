package io.chronik.partitions.repair;

import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/// The damage on this node now, and counters since its start.
///
/// @param repairedCount the ranges that are no longer damaged, also because they were skipped or deleted
/// @param transferredBytes from other replicas and from the object store
public record RepairStatus(List<Range> ranges, long foundCount, long repairedCount, long transferredBytes) {
    /// The offsets [fromOffset, toOffset), which are being repaired unless there is `noIntactCopy`.
    public record Range(TopicIdPartition partition, long fromOffset, long toOffset, boolean noIntactCopy) {}

    public RepairStatus {
        ranges = List.copyOf(ranges);
    }
}
