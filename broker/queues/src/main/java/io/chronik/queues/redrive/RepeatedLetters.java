package io.chronik.queues.redrive;

import io.chronik.queues.deadletter.Outbox;
import io.chronik.queues.partition.DeadLetterRange;
import io.chronik.queues.partition.stored.LetterId;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;

/// Writes new dead letters for the redriven jobs of one share partition that have failed again. It runs on the share
/// partition's lane.
final class RepeatedLetters {
    /// @param storedIn where the outbox reads the earlier letters
    private record Source(TopicIdPartition storedIn, Outbox outbox) {}

    private final RedriveContext node;
    private final RedriveQueue.Target target;
    private final Runnable onChange;

    /// Keyed by the start of a dead-letter partition.
    private final Map<LetterId, Source> outboxes = new TreeMap<>();

    /// The jobs that wait for a new dead letter, each at its position.
    private final NavigableMap<LetterId, DeadLetterRange> copying = new TreeMap<>();

    RepeatedLetters(RedriveContext node, RedriveQueue.Target target, Runnable onChange) {
        this.node = node;
        this.target = target;
        this.onChange = onChange;
    }

    void copy(DeadLetterRange failed) {
        for (long position = failed.firstOffset(); position <= failed.lastOffset(); position++) {
            LetterId letter = target.partition().redriven().letterAt(position).orElse(null);
            if (letter == null) continue;
            copying.put(letter, new DeadLetterRange(position, position, failed.deliveryCount(), failed.cause()));
            Outbox.Listener listener = (first, last) -> onCopied(letter.at(first), letter.at(last));
            TopicIdPartition storedIn = node.partitions().apply(letter).orElse(null);
            if (storedIn == null) {
                node.report().onRedrivenLost(target.groupId(), target.source());
                target.lane().execute(() -> onCopied(letter, letter));
                continue;
            }
            outboxes.computeIfAbsent(
                            letter.at(0),
                            _ -> new Source(
                                    storedIn,
                                    node.deadLetters()
                                            .openForRedriven(
                                                    target.groupId(),
                                                    target.source(),
                                                    storedIn,
                                                    target.lane(),
                                                    listener)))
                    .outbox
                    .add(new DeadLetterRange(letter.offset(), letter.offset(), failed.deliveryCount(), failed.cause()));
        }
    }

    private void onCopied(LetterId first, LetterId last) {
        Map<LetterId, DeadLetterRange> copied = copying.subMap(first, true, last, true);
        for (DeadLetterRange job : copied.values())
            target.partition()
                    .onDeadLettered(
                            job.firstOffset(),
                            job.lastOffset(),
                            node.deadLetters().clock().nowMs());
        copied.clear();
        onChange.run();
    }

    /// Drops the jobs of the dead-letter partition that begins at `start`.
    void forget(LetterId start) {
        copying.subMap(start, start.at(Long.MAX_VALUE)).clear();
        closeOutbox(start);
    }

    private void closeOutbox(LetterId start) {
        Optional.ofNullable(outboxes.remove(start)).ifPresent(source -> source.outbox.close());
    }

    /// A dead-letter topic can be purged, or undeleted under another name.
    void followTopics() {
        List.copyOf(outboxes.keySet()).forEach(this::followTopic);
    }

    private void followTopic(LetterId start) {
        if (node.partitions()
                .apply(start)
                .equals(Optional.ofNullable(outboxes.get(start)).map(Source::storedIn))) return;
        closeOutbox(start);
        List.copyOf(copying.subMap(start, start.at(Long.MAX_VALUE)).values()).forEach(this::copy);
    }

    Optional<String> stall() {
        return outboxes.values().stream()
                .flatMap(source -> source.outbox.stall().stream())
                .findFirst();
    }

    void close() {
        outboxes.values().forEach(source -> source.outbox.close());
        outboxes.clear();
        copying.clear();
    }
}
