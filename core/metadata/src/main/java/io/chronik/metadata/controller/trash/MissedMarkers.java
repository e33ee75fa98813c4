package io.chronik.metadata.controller.trash;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.TopicDeletion;
import io.chronik.metadata.TransactionOutcome;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.TrashImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/// A deleted topic gets no transaction markers, and a coordinator forgets a transaction soon after its end. So the
/// coordinator records the outcome in the metadata before it completes the transaction, and a restored partition
/// takes its marker from there.
public final class MissedMarkers {
    /// How far the clocks of the controller and a coordinator may differ.
    static final long CLOCK_TOLERANCE_MS = 60_000;

    /// A transaction that started at `startMs` and wrote to `topics` has ended.
    ///
    /// @param statePartition that of its coordinator. Empty while the controller may be of an older release.
    public record Ended(
            TransactionOutcome outcome, long startMs, Set<String> topics, Optional<Integer> statePartition) {}

    private MissedMarkers() {}

    /// Whether the coordinator has a successor. That may have begun the producer's next transaction before the
    /// deletion, so this outcome must not take the place of that one.
    public static boolean isFenced(int statePartition, int coordinatorEpoch, ClusterImage image) {
        return image.partition(new TopicPartition(Topic.TRANSACTION_STATE_TOPIC_NAME, statePartition))
                .filter(state -> state.leaderEpoch() > coordinatorEpoch)
                .isPresent();
    }

    /// The controller's decision.
    public static List<Command> decide(Ended ended, ClusterImage image) {
        if (ended.statePartition()
                .filter(partition -> isFenced(partition, ended.outcome().coordinatorEpoch(), image))
                .isPresent()) throw Errors.TRANSACTION_COORDINATOR_FENCED.exception();
        return toRecord(ended, image.trash());
    }

    /// The commands that record the outcome for each deleted topic that may have records of the transaction. Empty
    /// if there is none, or all of them have it.
    public static List<Command> toRecord(Ended ended, TrashImage trash) {
        List<Command> commands = new ArrayList<>();
        for (String name : new TreeSet<>(ended.topics())) {
            for (TopicDeletion deletion : trash.deletionsNamed(name)) {
                if (ended.startMs() > deletion.deletedMs() + CLOCK_TOLERANCE_MS) continue;
                if (!deletion.awaitsOutcomeOf(ended.outcome().producerId())) continue;
                commands.add(new TrashCommand.RecordTransactionOutcome(
                        trash.currentId(deletion.topicId()), deletion.endEpoch(), ended.outcome()));
            }
        }
        return commands;
    }

    /// The deletion that interrupted a transaction whose first record has `leaderEpoch`. Empty if the transaction
    /// began after the last restore.
    public static Optional<TopicDeletion> interruptedBy(List<TopicDeletion> history, int leaderEpoch) {
        return history.stream()
                .filter(deletion -> leaderEpoch < deletion.endEpoch())
                .findFirst();
    }
}
