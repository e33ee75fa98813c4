package io.chronik.server.api.records;

import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.server.api.ErrorMapping;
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

/// Lets the records of a transaction into a partition only when its coordinator knows that they are part of it
/// (KIP-890): otherwise nobody would ever tell the partition how it has ended. Asked is once for each transaction
/// and partition; who comes meanwhile waits, and nobody overtakes. Any thread.
public final class TransactionVerifier {
    /// How to ask them.
    public interface Coordinators {
        /// NONE or why not, for each of `partitions`. With `adds` they become part of the transaction, otherwise
        /// they have to be.
        CompletableFuture<Map<TopicPartition, Errors>> ask(Writer writer, Set<TopicPartition> partitions, boolean adds);
    }

    /// Who writes, in which transaction.
    public record Writer(String transactionalId, long producerId, short epoch) {}

    /// A producer that is fenced and its successor have the same id: what is said of one is not meant for the other.
    private record Key(Partition partition, Writer writer) {}

    private final Coordinators coordinators;

    /// Those that wait for the coordinator's answer, the first ones first. Guarded by this.
    private final Map<Key, Queue<Consumer<Errors>>> waiting = new HashMap<>();

    public TransactionVerifier(Coordinators coordinators) {
        this.coordinators = coordinators;
    }

    /// Calls each of `entries` on its partition's lane: with NONE, and then it may append, or with what to tell the
    /// producer. `adds`: the producer relies on that to make its partitions part of the transaction, as those do
    /// whose transactions have an epoch each (transaction version 2).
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
        // Whoever does not lead refuses the records anyway.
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
                .whenComplete((errors, failure) -> asked.forEach((partition, view) -> {
                    Errors error = failure == null
                            ? errors.getOrDefault(partition.id().topicPartition(), Errors.UNKNOWN_SERVER_ERROR)
                            : ErrorMapping.of(failure);
                    partition.lane().execute(() -> onAnswer(writer, adds, partition, view, error));
                }));
    }

    /// On whatever lane this runs, it must not fail, and those who wait must hear.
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

    /// One after the other, and those who come meanwhile.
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
