package io.chronik.metadata.tier;

import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// What was restored from backups. Immutable.
///
/// @param topics by topic id
public record RestoresImage(Optional<ClusterRestore> cluster, PMap<Uuid, TopicOrigin> topics) {
    public static final RestoresImage EMPTY = new RestoresImage(Optional.empty(), HashTreePMap.empty());

    /// Whether the restore of the cluster has begun, and is not complete.
    public boolean isUnfinished() {
        return cluster.filter(restore -> !restore.isComplete()).isPresent();
    }

    /// `Long.MAX_VALUE` for a partition that was not restored.
    public long endOffset(Uuid topicId, int partition) {
        TopicOrigin origin = topics.get(topicId);
        return origin == null
                        || partition < 0
                        || partition >= origin.partitions().size()
                ? Long.MAX_VALUE
                : origin.partitions().get(partition).endOffset();
    }

    public RestoresImage with(ClusterRestore restore) {
        return new RestoresImage(Optional.of(restore), topics);
    }

    public RestoresImage with(Uuid topicId, TopicOrigin origin) {
        return new RestoresImage(cluster, topics.plus(topicId, origin));
    }

    RestoresImage withoutTopic(Uuid topicId) {
        return new RestoresImage(cluster, topics.minus(topicId));
    }

    RestoresImage moved(Uuid topicId, Uuid newId) {
        TopicOrigin origin = topics.get(topicId);
        return origin == null ? this : withoutTopic(topicId).with(newId, origin);
    }
}
