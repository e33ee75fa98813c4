package io.chronik.server.recovery;

import io.chronik.log.LogStore;
import io.chronik.log.PartitionLog;
import io.chronik.log.config.LogSettings;
import io.chronik.log.file.StoredPartition;
import io.chronik.metadata.ClusterImage;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// The partition logs of one survivor. Blocks on the disk.
public record SurvivorLogs(int nodeId, Uuid directoryId, LogStore store, long nowMs) {

    /// The node's static configuration is not known here, and may make any topic a compacted one. So gaps in the
    /// offsets are accepted. Nothing is compacted or deleted, because nothing schedules that.
    private static final LogSettings SETTINGS = LogSettings.keepingAll(1 << 30)
            .withCompaction(new LogSettings.CompactionSettings(true, 0, Long.MAX_VALUE, 1, Long.MAX_VALUE));

    /// The node may have missed the restore of a topic under another name, and still have its logs under a former id.
    void adoptCurrentIds(ClusterImage image) {
        for (StoredPartition stored : store.stored()) {
            Uuid currentId = image.trash().currentId(stored.topicId());
            if (!currentId.equals(stored.topicId()))
                store.closed().rename(stored.topicId(), currentId, List.of(stored.partition()));
        }
    }

    PartitionLog open(TopicIdPartition id) {
        return store.openOrCreate(id, SETTINGS, nowMs);
    }
}
