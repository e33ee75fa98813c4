package io.chronik.iceberg.state;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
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
    /// @param pointMs when the backup was taken
    /// @param sourceClusterId of the backup
    /// @param isOfSameName whether only this topic was restored, from one of its name
    /// @param endOffsets by partition. The records from there on are new.
    /// @param completeMs by partition. It has all records that were stable at this time, which is -1 if unknown.
    /// @param sourceIds all ids of the topic in the backup; empty if they were not recorded
    public record Restore(
            long timeMs,
            long pointMs,
            String sourceClusterId,
            boolean isOfSameName,
            List<Long> endOffsets,
            List<Long> completeMs,
            List<Uuid> sourceIds) {
        boolean isCompleteAt(int partition, long atMs) {
            return partition < completeMs.size() && completeMs.get(partition) > atMs;
        }

        long endOffset(int partition) {
            return partition < endOffsets.size() ? endOffsets.get(partition) : 0;
        }
    }

    public static LogOrigin of(ClusterImage image, String clusterId, Uuid topicId) {
        RestoresImage restores = image.tiers().restores();
        return new LogOrigin(
                topicId,
                clusterId,
                Optional.ofNullable(restores.topics().get(topicId))
                        .map(topic -> restoreOf(
                                topic,
                                restores.cluster(),
                                clusterId,
                                image.topic(topicId).map(TopicImage::name).orElse(""))));
    }

    /// A recovery also takes partitions from the store, as they are at that moment.
    static Restore restoreOf(TopicOrigin topic, Optional<ClusterRestore> cluster, String clusterId, String name) {
        boolean isRecovery = topic.pointMs() == topic.restoredMs();
        Optional<ClusterRestore> cause = cluster.filter(first -> topic.restoredMs() == first.startedMs());
        return new Restore(
                topic.restoredMs(),
                topic.pointMs(),
                cause.map(ClusterRestore::sourceClusterId).orElse(clusterId),
                cause.isEmpty() && !isRecovery && topic.name().equals(name),
                topic.partitions().stream().map(TopicOrigin.Range::endOffset).toList(),
                topic.partitions().stream().map(TopicOrigin.Range::completeMs).toList(),
                topic.sourceIds().orElse(List.of()));
    }

    Optional<Long> restoredMs() {
        return restore.map(Restore::timeMs);
    }
}
