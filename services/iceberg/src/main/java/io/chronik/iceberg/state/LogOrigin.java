package io.chronik.iceberg.state;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.metadata.tier.RestoresImage;
import io.chronik.metadata.tier.TopicOrigin;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// Where a topic's present log comes from.
///
/// @param restore empty unless the topic was restored from a backup
public record LogOrigin(Uuid topicId, String clusterId, Optional<Restore> restore) {
    /// @param timeMs identifies it
    /// @param sourceClusterId of the backup that the whole cluster was restored from, or empty
    /// @param endOffsets by partition. The records from there on are new.
    public record Restore(long timeMs, String sourceClusterId, List<Long> endOffsets) {
        long endOffset(int partition) {
            return partition < endOffsets.size() ? endOffsets.get(partition) : 0;
        }
    }

    public static LogOrigin of(ClusterImage image, String clusterId, Uuid topicId) {
        RestoresImage restores = image.tiers().restores();
        String source = restores.cluster().map(ClusterRestore::sourceClusterId).orElse("");
        return new LogOrigin(
                topicId,
                clusterId,
                Optional.ofNullable(restores.topics().get(topicId))
                        .map(topic -> new Restore(
                                topic.restoredMs(),
                                source,
                                topic.partitions().stream()
                                        .map(TopicOrigin.Range::endOffset)
                                        .toList())));
    }

    Optional<Long> restoredMs() {
        return restore.map(Restore::timeMs);
    }
}
