package io.chronik.partitions;

import static io.chronik.partitions.PartitionMaintenance.onLane;

import io.chronik.api.records.HoldSource;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.cleaner.CompactionAbandoned;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.Writer;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.Partition;
import io.chronik.replication.WallClock;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compacts the replicas of this node that are due, one after the other, on the one thread that calls [#compact].
public final class CompactionRounds {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionRounds.class);
    private static final long HOLDS_PATIENCE_MS = 1_000;
    private static final int DELETION_PATIENCE_MS = 10_000;

    private final ReplicaChanges changes;
    private final Holds holds;
    private final DiskSpace space;
    private final CompactionSchedule<Partition> compacted;
    private final Supplier<List<Partition>> enabled;

    /// The replicas whose compaction waits for their holds.
    private final Map<Partition, CompletableFuture<Optional<Compaction>>> preparing = new ConcurrentHashMap<>();

    CompactionRounds(ReplicaChanges changes, Holds holds, DiskSpace space, WallClock clock) {
        this.changes = changes;
        this.holds = holds;
        this.space = space;
        this.compacted = new CompactionSchedule<>(
                changes.cursor(), each -> each.compaction().isEnabled(), clock::retentionNowMs);
        this.enabled = changes.selection(each -> each.compaction().isEnabled());
        changes.onRemoved(compacted::remove);
    }

    /// The replicas of compacted topics.
    List<Partition> replicas() {
        return enabled.get();
    }

    /// Whether [#compact] may have anything to do. Does not block.
    public boolean hasWork() {
        return !preparing.isEmpty() || !compacted.due().isEmpty();
    }

    private Set<Partition> nextRound() {
        Set<Partition> round = new LinkedHashSet<>(compacted.due());
        round.addAll(preparing.keySet());
        round.removeIf(partition -> !changes.isOpen(partition));
        preparing.keySet().retainAll(round);
        return round;
    }

    public void compact() {
        boolean hasMore = true;
        while (hasMore) hasMore = compactOnce();
    }

    /// Returns whether a log had more keys than one compaction can map.
    private boolean compactOnce() {
        boolean hasMore = false;
        for (Partition partition : nextRound()) {
            var prepared = preparing.computeIfAbsent(partition, this::prepare);
            try {
                Optional<Compaction> due =
                        prepared.get(preparing.size() == 1 ? HOLDS_PATIENCE_MS : 0, TimeUnit.MILLISECONDS);
                if (!preparing.remove(partition, prepared) || due.isEmpty()) continue;
                compact(partition, due.get());
                hasMore |= due.get().isPartial();
            } catch (TimeoutException holdsAreSlow) {
                // The next round takes it up.
            } catch (ExecutionException e) {
                preparing.remove(partition);
                throw new CompletionException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return hasMore;
    }

    /// Prepares the compaction that is due, as far as the replica's holds allow. It completes on the replica's lane.
    public CompletableFuture<Optional<Compaction>> prepare(Partition partition) {
        return beforeCompaction(partition, () -> dueEndOffset(partition), 0L)
                .thenCompose(endOffset -> holds.clear(
                        partition,
                        Deletion.of(Deleter.COMPACTION, partition.view().startOffset(), endOffset)))
                .thenCompose(keptOffset -> beforeCompaction(
                        partition, () -> partition.compaction().prepare(keptOffset), Optional.empty()));
    }

    private long dueEndOffset(Partition partition) {
        long endOffset = partition.compaction().dueEndOffset();
        if (endOffset == 0)
            compacted.onChecked(partition, partition.compaction().idleUntilMs());
        return endOffset;
    }

    private static <T> CompletableFuture<T> beforeCompaction(Partition partition, Supplier<T> step, T afterFailure) {
        CompletableFuture<T> result = new CompletableFuture<>();
        onLane(partition, "could not start a compaction", () -> result.complete(step.get()));
        partition.lane().execute(() -> result.complete(afterFailure));
        return result;
    }

    private void compact(Partition partition, Compaction compaction) {
        RunningCompaction running = new RunningCompaction(compaction.sourceBytes(), this::compactedBytes);
        do {
            Runnable afterwards = () -> {};
            try {
                awaitDeletions();
                compaction.run(
                        () -> running.isUrgent() || partition.compaction().isPressed());
                afterwards = holds.beforeRemoval(
                                partition, partition.view().highWatermark(), HoldSource.Cause.COMPACTION)
                        .join();
            } catch (RuntimeException | Error e) {
                compaction.stop();
                throw e;
            } finally {
                complete(partition, compaction, afterwards).join();
            }
        } while (compaction.hasNextStep());
    }

    /// On a full disk, a step needs the room that the one before has freed.
    private void awaitDeletions() {
        for (int waitedMs = 0; waitedMs < DELETION_PATIENCE_MS && space.isDeleting(); waitedMs++) {
            if (space.roomBytes(Writer.CACHE) > 0) return;
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private static CompletableFuture<Void> complete(Partition partition, Compaction compaction, Runnable afterwards) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        onLane(partition, "compaction failed", () -> {
            try {
                complete(partition, compaction);
            } finally {
                afterwards.run();
            }
        });
        partition.lane().execute(() -> done.complete(null));
        return done;
    }

    private long compactedBytes() {
        return compacted
                .replicas()
                .mapToLong(partition -> partition.view().log().sizeBytes())
                .sum();
    }

    static void complete(Partition partition, Compaction compaction) {
        try {
            partition.compaction().complete(compaction);
        } catch (CompactionAbandoned abandoned) {
            LOG.atError()
                    .addKeyValue("partition", partition.id())
                    .addKeyValue("cause", abandoned.getMessage())
                    .setCause(abandoned)
                    .log("compaction abandoned; the log is unchanged, and it is tried again in an hour");
        }
    }

    /// A health finding for each replica whose last compaction was abandoned.
    public List<String> abandoned() {
        return replicas().stream()
                .flatMap(partition -> partition.compaction().violation().stream()
                        .map(violation -> partition.id().topicPartition() + " is not being compacted, because "
                                + violation + "; no record is lost, but the log grows. Report this as a bug"))
                .sorted()
                .toList();
    }

    /// A health finding for each replica whose compactions keep failing.
    List<String> failing() {
        return replicas().stream()
                .flatMap(partition -> partition.compaction().failure().stream()
                        .map(cause -> "the compaction of " + partition.id().topicPartition() + " keeps failing: "
                                + cause + "; the log grows until it succeeds"))
                .sorted()
                .toList();
    }
}
