package io.chronik.partitions.api.records;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Wakeups;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Lets transactional records into a partition only after the coordinator has confirmed that the partition is part
/// of the transaction (KIP-890). Otherwise no marker would ever end the transaction there.
///
/// The coordinator is asked once per transaction and partition. Appends that arrive meanwhile wait, in order.
/// Thread-safe.
public final class TransactionVerifier {
    /// Sends verification requests to the transaction coordinators.
    public interface Coordinators {
        /// Returns the error code for each of `partitions`. With `adds` they are added to the transaction;
        /// otherwise they must be part of it already.
        CompletableFuture<Map<TopicPartition, Errors>> ask(Writer writer, Set<TopicPartition> partitions, boolean adds);
    }

    /// A transactional producer.
    public record Writer(String transactionalId, long producerId, short epoch) {}

    /// Includes the epoch, because a fenced producer and its successor share a producer id but not a result.
    private record Key(Partition partition, Writer writer) {}

    private final Coordinators coordinators;

    /// The appends that wait for the coordinator's response, oldest first. Guarded by this.
    private final Map<Key, Queue<Consumer<Errors>>> waiting = new HashMap<>();

    public TransactionVerifier(Coordinators coordinators) {
        this.coordinators = coordinators;
    }

    /// Calls each of `entries` on its partition's lane: with NONE if it may append, or else with the error for the
    /// producer. With `adds`, the partitions are added to the transaction, as producers of transaction version 2
    /// expect.
    public void pass(Writer writer, boolean adds, Map<Partition, Consumer<Errors>> entries) {
        List<Partition> unknown = new ArrayList<>();
        entries.forEach((partition, entry) -> {
            switch (enter(writer, partition, entry)) {
                case OPEN -> partition.lane().execute(() -> entry.accept(Errors.NONE));
                case FIRST -> unknown.add(partition);
                case BEHIND_OTHERS -> {}
            }
        });
        if (!unknown.isEmpty()) ask(writer, adds, unknown);
    }

    private enum EntryState {
        OPEN,
        FIRST,
        BEHIND_OTHERS
    }

    private synchronized EntryState enter(Writer writer, Partition partition, Consumer<Errors> entry) {
        Key place = new Key(partition, writer);
        Queue<Consumer<Errors>> others = waiting.get(place);
        if (others != null) {
            others.add(entry);
            return EntryState.BEHIND_OTHERS;
        }
        PartitionView view = partition.view();
        // A replica that is not the leader rejects the records anyway.
        if (!view.leading() || view.log().isInTransaction(writer.producerId, writer.epoch)) return EntryState.OPEN;
        waiting.put(place, new ArrayDeque<>(List.of(entry)));
        return EntryState.FIRST;
    }

    private void ask(Writer writer, boolean adds, List<Partition> partitions) {
        Map<Partition, PartitionView> asked = new LinkedHashMap<>();
        partitions.forEach(partition -> asked.put(partition, partition.view()));
        Set<TopicPartition> names = partitions.stream()
                .map(partition -> partition.id().topicPartition())
                .collect(Collectors.toSet());
        var _ = answer(writer, names, adds)
                .whenComplete((errors, failure) -> Wakeups.batch(() -> asked.forEach((partition, view) -> {
                    Errors error = failure == null
                            ? errors.getOrDefault(partition.id().topicPartition(), Errors.UNKNOWN_SERVER_ERROR)
                            : ErrorMapping.of(failure);
                    partition.lane().execute(() -> onAnswer(writer, adds, partition, view, error));
                })));
    }

    /// Never throws: this may run on any lane, and the waiting appends must get a result.
    private CompletableFuture<Map<TopicPartition, Errors>> answer(
            Writer writer, Set<TopicPartition> partitions, boolean adds) {
        try {
            return coordinators.ask(writer, partitions, adds);
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private void onAnswer(Writer writer, boolean adds, Partition partition, PartitionView asked, Errors error) {
        boolean outdated = error == Errors.NONE
                && partition.view().leading()
                && !partition.admitTransaction(writer.producerId, writer.epoch, adds, asked);
        if (outdated) ask(writer, adds, List.of(partition));
        else letIn(new Key(partition, writer), error);
    }

    /// Releases the waiting appends in order, including those that arrive meanwhile.
    private void letIn(Key place, Errors error) {
        for (Consumer<Errors> next = next(place); next != null; next = next(place)) next.accept(error);
    }

    private synchronized @Nullable Consumer<Errors> next(Key place) {
        Queue<Consumer<Errors>> others = waiting.get(place);
        Consumer<Errors> next = others == null ? null : others.poll();
        if (next == null) waiting.remove(place);
        return next;
    }
}
