package io.chronik.queues.redrive;

import io.chronik.queues.deadletter.DeadLetters;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// What the redrive queues of a node share.
///
/// @param topicNames empty for a topic that is deleted, and not in the trash
record RedriveContext(
        LedgerClient ledger,
        DeadLetters deadLetters,
        Function<Uuid, Optional<String>> topicNames,
        RedriveReport report) {
    Optional<TopicIdPartition> partitionOf(LetterId letter) {
        return topicNames
                .apply(letter.topicId())
                .map(name -> new TopicIdPartition(letter.topicId(), letter.partition(), name));
    }
}
