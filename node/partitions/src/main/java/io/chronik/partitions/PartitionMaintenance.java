package io.chronik.partitions;

import io.chronik.base.Cap;
import io.chronik.base.MemoryPool;
import io.chronik.log.LogStore;
import io.chronik.log.cleaner.RetentionReach;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.space.Writer;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.WallClock;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The periodic tasks over all replicas of this node. A background thread calls them, and another one compacts.
public final class PartitionMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionMaintenance.class);

    /// Longer than the Java client and librdkafka retry a batch by default.
    private static final long IDLE_PRODUCER_MS = 300_000;
    private static final double NEARLY_FULL = 0.75;

    /// A smaller log takes no less of the disk after a roll.
    private static final long BLOCK_BYTES = 4_096;

    private static final String RETENTION_FAILED = "retention failed; it is retried at the next check";

    /// Up to this many replicas, each ISR check visits all. Their followers' fetches do not go idle anyway.
    private static final Cap FEW_REPLICAS = Cap.of("partitions.always-checked", 64, 0);

    private final LogStore store;
    private final Collection<Partition> partitions;
    private final MemoryPool producers;
    private final Holds holds;
    private final ReplicaChanges changes;
    private final Supplier<List<Partition>> changedSinceIsrCheck;
    private final Supplier<List<Partition>> changedSinceCheckpoint;
    private final Supplier<List<Partition>> blockedByTransactions;
    private final Supplier<List<Partition>> shareStates;
    private final CompactionRounds compactions;

    /// The replicas whose retention waits for their holds.
    private final Set<Partition> expiring = ConcurrentHashMap.newKeySet();

    /// `partitions` is a live view of the open replicas.
    PartitionMaintenance(
            LogStore store,
            Collection<Partition> partitions,
            ReplicaChanges changes,
            MemoryPool producers,
            Holds holds,
            WallClock clock) {
        this.changes = changes;
        this.changedSinceIsrCheck = changes.cursor();
        this.changedSinceCheckpoint = changes.cursor();
        this.blockedByTransactions = changes.selection(each -> each.view().lso().isBlocked());
        this.shareStates = changes.selection(each -> each.id().topic().equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME));
        this.compactions = new CompactionRounds(changes, holds, store.space(), clock);
        this.holds = holds;
        this.producers = producers;
        this.store = store;
        this.partitions = partitions;
    }

    /// Has each leader check for followers that have lagged for too long.
    public void checkIsrs() {
        for (Partition partition :
                FEW_REPLICAS.isReachedBy(partitions.size()) ? changedSinceIsrCheck.get() : partitions) {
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
            partition.lane().execute(() -> partition.retention().forgetProducersIdleFor(IDLE_PRODUCER_MS));
    }

    /// Logs hanging transactions.
    public void logLateTransactions(LateTransactions transactions) {
        transactions.tell(blockedByTransactions.get());
    }

    /// Writes the high watermark checkpoint.
    public synchronized void writeHighWatermarks() {
        for (Partition partition : changedSinceCheckpoint.get()) {
            if (changes.isOpen(partition))
                store.noteHighWatermark(partition.id(), partition.view().highWatermark());
        }
        store.writeHighWatermarks();
    }

    /// Waits for a checkpoint that may have read the former value.
    synchronized void forgetHighWatermark(TopicIdPartition id) {
        store.forgetHighWatermark(id);
    }

    /// Like [#forgetHighWatermark], for a replica that is deleted.
    synchronized void dropHighWatermark(TopicIdPartition id) {
        store.dropHighWatermark(id);
    }

    /// Applies retention to every partition, as far as its holds allow. Does not block.
    public void deleteOldSegments() {
        for (Partition partition : partitions) onLane(partition, RETENTION_FAILED, () -> expire(partition));
    }

    /// Holds are asked only about records that would leave the partition. A follower leaves that to its leader,
    /// whose start offset it does not pass.
    private void expire(Partition partition) {
        PartitionView view = partition.view();
        boolean needsLocalLog = view.remote().isServed() && holds.needLocalLog();
        if (!view.leading() && view.assignment().replicas().size() != 1 && !needsLocalLog) {
            partition.retention().deleteOldSegments();
            return;
        }
        long freeOffset = Math.max(view.log().startOffset(), view.startOffset());
        // A restored copy stops being served once the replicas have its records, so it does not stand in for them.
        boolean isRestored = RemoteParts.logOf(view).mode() == RemoteLog.Mode.RESTORED;
        if (isRestored && view.startOffset() < view.log().startOffset()) {
            partition.retention().deleteOldSegments(freeOffset); // The older records in the store expire first.
            return;
        }
        if (view.remote().isServed() && !needsLocalLog && !isRestored)
            freeOffset = Math.max(freeOffset, view.remote().endOffset());
        RetentionReach reach = partition.retention().reach();
        if (reach.endOffset() <= freeOffset) holds.report().onUnheld(partition, Deleter.LOCAL_RETENTION);
        else if (expiring.add(partition)) {
            var wanted = new Deletion(
                    Deleter.LOCAL_RETENTION,
                    view.startOffset(),
                    reach.endOffset(),
                    reach.bySizeOffset(),
                    reach.retentionMs());
            CompletableFuture<Long> cleared =
                    holds.clear(partition, wanted).whenComplete((_, _) -> expiring.remove(partition));
            if (cleared.isDone()) freeOffset = Math.max(freeOffset, cleared.resultNow());
            else {
                var _ = cleared.thenAccept(offset -> onLane(partition, RETENTION_FAILED, () -> {
                    if (partition.view().leaderEpoch() == view.leaderEpoch())
                        partition.retention().deleteOldSegments(offset);
                }));
            }
        }
        partition.retention().deleteOldSegments(freeOffset);
    }

    /// Frees the pruned segments of the share groups' state. A follower would otherwise keep them until its next
    /// retention check, and a busy queue writes hundreds of MB in that time.
    public void deletePrunedSegments() {
        for (Partition partition : shareStates.get()) {
            LogView log = partition.view().log();
            rollIfPruned(partition);
            if (log.startOffset() > 0) deleteOldSegments(partition, log.startOffset());
        }
    }

    /// On a disk that is short, seals an active segment that has pruned records, so that the next pruning frees it.
    /// The segments of the share groups' state could otherwise outgrow the reserve.
    public void rollIfPruned(Partition partition) {
        LogView log = partition.view().log();
        if (log.startOffset() > log.sealedEndOffset()
                && log.sizeBytes() > BLOCK_BYTES
                && store.space().roomBytes(Writer.BACKGROUND) < 0)
            onLane(partition, RETENTION_FAILED, partition.tiering()::roll);
    }

    /// Applies retention to one partition, but keeps all records from `keptOffset` on.
    public static void deleteOldSegments(Partition partition, long keptOffset) {
        onLane(partition, RETENTION_FAILED, () -> partition.retention().deleteOldSegments(keptOffset));
    }

    public CompactionRounds compactions() {
        return compactions;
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
