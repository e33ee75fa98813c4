package io.chronik.metadata;

import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;

/// Converts a [TrashImage] into the commands that rebuild it, in an order that depends only on its content.
final class TrashSnapshot {
    private TrashSnapshot() {}

    static void write(TrashImage trash, Consumer<Command> out) {
        for (TrashedTopic topic : trash.oldestFirst()) {
            out.accept(new TrashCommand.AddTrashedTopic(
                    topic.id(), topic.name(), topic.deletedMs(), topic.configs(), topic.link()));
            TrashCommand.ofPartitions(topic.id(), topic.partitions()).forEach(out);
        }
        new TreeMap<>(trash.deletions()).forEach((id, history) -> history.forEach(one -> write(id, one, out)));
    }

    private static void write(Uuid id, TopicDeletion deletion, Consumer<Command> out) {
        out.accept(new TrashCommand.AddTopicDeletion(
                id, deletion.topicId(), deletion.name(), deletion.deletedMs(), deletion.endEpoch()));
        for (TransactionOutcome outcome : new TreeMap<>(deletion.outcomes()).values()) {
            out.accept(new TrashCommand.RecordTransactionOutcome(id, deletion.endEpoch(), outcome));
        }
    }
}
