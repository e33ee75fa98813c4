package io.chronik.partitions.repair;

import io.chronik.log.read.LogView;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.replication.Assignment;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has the other replicas confirm the leader epochs that this node's logs have recovered after a crash
/// (`docs/design/log.md`). It compares one epoch boundary at a time. Thread-safe.
public final class EpochConfirmations {
    private static final Logger LOG = LoggerFactory.getLogger(EpochConfirmations.class);

    private final int nodeId;
    private final PartitionRegistry registry;
    private final ReplicaComparison comparison;
    private final Executor diskReaders;
    private final Supplier<List<ReadOnlyReplica>> unconfirmed;
    private final AtomicBoolean running = new AtomicBoolean();
    /// The ISR of the last comparison. While a replica is out of sync, that is not repeated.
    private final Map<ReadOnlyReplica, List<Integer>> compared = new ConcurrentHashMap<>();

    public EpochConfirmations(
            int nodeId, PartitionRegistry registry, ReplicaComparison comparison, Executor diskReaders) {
        this.nodeId = nodeId;
        this.registry = registry;
        this.unconfirmed = registry.selection(view -> view.log().hasUnconfirmedEpochs());
        this.comparison = comparison;
        this.diskReaders = diskReaders;
    }

    /// Call it regularly. Does not block.
    public void check() {
        if (compared.isEmpty() && unconfirmed.get().isEmpty()) return;
        if (!running.compareAndSet(false, true)) return;
        compared.keySet()
                .removeIf(partition ->
                        !partition.equals(registry.readOnly(partition.id()).orElse(null)));
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (ReadOnlyReplica partition : registry.allReadOnly()) {
            if (!isDue(partition)) continue;
            all = all.thenComposeAsync(_ -> confirm(partition), diskReaders).exceptionally(failure -> {
                compared.remove(partition);
                LOG.atWarn()
                        .addKeyValue("partition", partition.id())
                        .setCause(failure)
                        .log("could not compare the leader epochs of a replica; retrying");
                return null;
            });
        }
        var _ = all.thenRun(() -> running.set(false));
    }

    private boolean isDue(ReadOnlyReplica partition) {
        PartitionView view = partition.view();
        if (!view.log().hasUnconfirmedEpochs() || view.role() == PartitionView.Role.IDLE) return false;
        Assignment assignment = view.assignment();
        boolean isFull = assignment.isr().size() == assignment.replicas().size();
        return assignment.isr().contains(nodeId)
                && (isFull || !assignment.isr().equals(compared.get(partition)))
                && view.log().awaitedUnseen().isEmpty();
    }

    private CompletableFuture<Void> confirm(ReadOnlyReplica partition) {
        PartitionView view = partition.view();
        LogView log = view.log();
        List<Long> starts = log.unconfirmedEpochStarts();
        List<Long> committed =
                starts.stream().filter(start -> start < view.highWatermark()).toList();
        boolean hasAll = committed.size() == starts.size();
        if (hasAll) compared.put(partition, view.assignment().isr());
        CompletableFuture<Boolean> done = CompletableFuture.completedFuture(hasAll);
        for (long start : committed) {
            long fromOffset = Math.max(log.startOffset(), start - 1);
            done = done.thenComposeAsync(
                    before -> comparison
                            .confirmEpochs(partition.id(), view, fromOffset, start + 1)
                            .thenApply(isDone -> before && isDone),
                    diskReaders);
        }
        return done.thenAcceptAsync(
                isDone -> {
                    // A repair can reveal further boundaries.
                    LogView now = log.current();
                    if (!isDone || now.awaitedUnseen().isPresent() || !starts.containsAll(now.unconfirmedEpochStarts()))
                        return;
                    now.confirmEpochs();
                    compared.remove(partition);
                },
                diskReaders);
    }
}
