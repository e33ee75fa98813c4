package io.chronik.queues.runtime;

import io.chronik.metadata.ClusterImage;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.replication.PartitionView;

/// The settings of a share group for one topic.
///
/// @param offsetReset the value of `share.auto.offset.reset`
public record QueueConfig(QueueSettings settings, boolean readCommitted, String offsetReset) {
    /// Thread-safe. Its results may depend on the configs and features of the image, and on nothing else of it.
    @FunctionalInterface
    public interface Source {
        /// @param topic empty for the settings of the group alone
        QueueConfig of(ClusterImage image, String groupId, String topic);
    }

    /// The first offset that the group may not see.
    long endOffset(PartitionView view) {
        return readCommitted ? view.lastStableOffset() : view.highWatermark();
    }
}
