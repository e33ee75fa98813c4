package io.chronik.metadata.link;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/// Marks a topic as the copy of the topic with the same name at a link's source.
///
/// The topic need not exist. The mark is written before the topic is created, so that the topic is never writable.
/// And a promoted mirror keeps its mark when it is deleted, so that the link does not copy it again.
///
/// @param sourceTopicId `Uuid.ZERO_UUID` if the source has no topic ids
/// @param emptyPartitions those whose copying began while the source had never had a record, so they start at offset 0
public record Mirror(
        Uuid topicId,
        String topic,
        String link,
        Uuid sourceTopicId,
        MirrorState state,
        SortedSet<Integer> emptyPartitions) {
    public Mirror {
        emptyPartitions = Collections.unmodifiableSortedSet(new TreeSet<>(emptyPartitions));
    }

    public Mirror(Uuid topicId, String topic, String link, Uuid sourceTopicId, MirrorState state) {
        this(topicId, topic, link, sourceTopicId, state, Collections.emptySortedSet());
    }

    public Mirror with(MirrorState changed) {
        return new Mirror(topicId, topic, link, sourceTopicId, changed, emptyPartitions);
    }

    public Mirror withEmpty(Collection<Integer> partitions) {
        SortedSet<Integer> all = new TreeSet<>(emptyPartitions);
        all.addAll(partitions);
        return new Mirror(topicId, topic, link, sourceTopicId, state, all);
    }

    /// Whether producers are rejected, which they are until the promotion is complete.
    public boolean isReadOnly() {
        return !(state instanceof MirrorState.Promoted);
    }

    /// Whether the promotion has begun or is complete, so that no more records are copied.
    public boolean isCutOver() {
        return state instanceof MirrorState.Promoting || state instanceof MirrorState.Promoted;
    }
}
