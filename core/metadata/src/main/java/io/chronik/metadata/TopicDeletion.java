package io.chronik.metadata;

import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// One move of a topic to the trash. It is remembered after a restore too, until the topic is gone for good, because
/// a node or a coordinator that was down may still have state from before it.
///
/// @param topicId the id that the topic had then; a restore under another name assigns a new one
/// @param endEpoch greater than the leader epoch of every partition at that time. A restore starts with this epoch.
/// @param outcomes by producer id, the first transaction of each producer that ended afterwards. The memory limit of
///     transactional ids bounds them. None may be left out, because a restore aborts a transaction without one.
public record TopicDeletion(
        Uuid topicId, String name, long deletedMs, int endEpoch, PMap<Long, TransactionOutcome> outcomes) {
    public TopicDeletion(Uuid topicId, String name, long deletedMs, int endEpoch) {
        this(topicId, name, deletedMs, endEpoch, HashTreePMap.empty());
    }

    /// Only a producer's first outcome matters: its later transactions began when the topic was gone.
    public boolean awaitsOutcomeOf(long producerId) {
        return !outcomes.containsKey(producerId);
    }

    TopicDeletion with(TransactionOutcome outcome) {
        return new TopicDeletion(topicId, name, deletedMs, endEpoch, outcomes.plus(outcome.producerId(), outcome));
    }
}
