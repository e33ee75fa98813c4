package io.chronik.server.partitions;

import io.chronik.base.MemoryPool;
import io.chronik.log.LogStore;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.disk.LogFailure;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The periodic tasks over all replicas of this node. A background thread calls them.
public final class PartitionMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionMaintenance.class);

    /// Longer than the Java client and librdkafka retry a batch by default.
    private static final long IDLE_PRODUCER_MS = 300_000;
    private static final double NEARLY_FULL = 0.75;

    private final LogStore store;
    private final Collection<Partition> partitions;
    private final MemoryPool producers;
    private volatile RemovalGuard guard = RemovalGuard.NONE;

    /// `partitions` is a live view of the open replicas.
    PartitionMaintenance(LogStore store, Collection<Partition> partitions, MemoryPool producers) {
        this.producers = producers;
        this.store = store;
        this.partitions = partitions;
    }

    /// Has each leader check for followers that have lagged for too long.
    public void checkIsrs() {
        for (Partition partition : partitions) {
            PartitionView view = partition.view();
            if (view.leading() && view.assignment().replicas().size() > 1) {
                partition.lane().execute(partition::checkIsr);
            }
        }
    }

    /// When producer state nears its memory limit, drops that of idle producers to make room for new ones.
    public void forgetIdleProducers() {
        if (producers.usedBytes() <= producers.limit().bytes() * NEARLY_FULL) return;
        for (Partition partition : partitions)
            partition.lane().execute(() -> partition.forgetProducersIdleFor(IDLE_PRODUCER_MS));
    }

    /// Logs hanging transactions.
    public void logLateTransactions(LateTransactions transactions) {
        transactions.tell(partitions);
    }

    /// Writes the high watermark checkpoint.
    public synchronized void writeHighWatermarks() {
        for (Partition partition : partitions) {
            store.noteHighWatermark(partition.id(), partition.view().highWatermark());
        }
        store.writeHighWatermarks();
    }

    /// Waits for a checkpoint that may have read the former value.
    synchronized void forgetHighWatermark(TopicIdPartition id) {
        store.forgetHighWatermark(id);
    }

    /// Only one feature can guard removals. Call it in the install phase.
    public void guardWith(RemovalGuard added) {
        if (!guard.equals(RemovalGuard.NONE)) throw new IllegalArgumentException("removals are guarded twice");
        guard = added;
    }

    public RemovalGuard guard() {
        return guard;
    }

    /// Applies retention to every partition.
    public void deleteOldSegments() {
        if (guard.appliesRetention(partitions)) return;
        for (Partition partition : partitions) deleteOldSegments(partition, Long.MAX_VALUE);
    }

    /// Frees the pruned segments of the share groups' state. A follower would otherwise keep them until its next
    /// retention check, and a busy queue writes hundreds of MB in that time.
    public void deletePrunedSegments() {
        for (Partition partition : partitions) {
            if (!partition.id().topic().equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME)) continue;
            long startOffset = partition.view().log().startOffset();
            if (startOffset > 0) deleteOldSegments(partition, startOffset);
        }
    }

    /// Applies retention to one partition, but keeps all records from `keptOffset` on.
    public static void deleteOldSegments(Partition partition, long keptOffset) {
        onLane(
                partition,
                "retention failed; it is retried at the next check",
                () -> partition.deleteOldSegments(keptOffset));
    }

    /// Compacts the partitions that are due, one after the other.
    public void compact() {
        for (Partition partition : partitions) {
            CompletableFuture<Optional<Compaction>> prepared = new CompletableFuture<>();
            onLane(partition, "could not start a compaction", () -> prepared.complete(partition.prepareCompaction()));
            partition.lane().execute(() -> prepared.complete(Optional.empty())); // Only takes effect after a failure.
            prepared.join().ifPresent(compaction -> compact(partition, compaction));
        }
    }

    private void compact(Partition partition, Compaction compaction) {
        compaction.run();
        Runnable afterwards = guard.beforeRemoval(
                        partition, partition.view().highWatermark(), RemovalGuard.Cause.COMPACTION)
                .join();
        onLane(partition, "compaction failed", () -> {
            partition.completeCompaction(compaction);
            afterwards.run();
        });
    }

    /// Runs `event` on the partition's lane and logs a disk failure as `whenFailed`. An uncaught exception on a
    /// lane would stop the node, but this work can wait for the next attempt.
    static void onLane(Partition partition, String whenFailed, Runnable event) {
        partition.lane().execute(() -> {
            try {
                event.run();
            } catch (LogFailure failure) {
                LOG.atError()
                        .setCause(failure)
                        .addKeyValue("partition", partition.id())
                        .log(whenFailed);
            }
        });
    }
}
