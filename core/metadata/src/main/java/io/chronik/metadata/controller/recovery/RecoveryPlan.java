package io.chronik.metadata.controller.recovery;

import io.chronik.metadata.ClusterImage;
import java.util.List;

/// The result of [RecoveryPlanner].
///
/// @param image the metadata of the recovered cluster. All its nodes are fenced, and no partition has a leader yet
/// @param partitions sorted by topic name and partition
public record RecoveryPlan(ClusterImage image, List<RecoveredPartition> partitions) {
    public RecoveryPlan {
        partitions = List.copyOf(partitions);
    }
}
