package io.chronik.partitions;

import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.log.LogStore;
import io.chronik.log.PartitionLog;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogView;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionPeers;
import io.chronik.replication.WallClock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the replicas that are assigned to this node. Blocks on the disk.
///
/// `lanes` creates a lane with the given name. `maxLagMs` is `replica.lag.time.max.ms`.
record ReplicaOpener(
        int nodeId,
        LogStore store,
        Function<String, Lane> lanes,
        WallClock wallClock,
        PartitionPeers peers,
        long maxLagMs,
        OfflineReplicas offline,
        Function<MemoryKind, MemoryPool> memory) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaOpener.class);

    record Settings(LogSettings log, int minInSync) {}

    /// Empty if the replica is lost. `replacesFormer` means that a topic of the same name was deleted.
    Optional<Partition> open(TopicIdPartition id, Settings topicSettings, boolean replacesFormer, RemoteLog remote) {
        PartitionLog log = store.openOrCreate(id, topicSettings.log(), wallClock.nowMs());
        if (correctsLastOffset(log)) log = store.openOrCreate(id, topicSettings.log(), wallClock.nowMs());
        if (offline.assigned(id).filter(state -> state.replicas().size() > 1).isPresent())
            log.repair().doubtRecoveredEpochs();
        if (replacesFormer) log.admitFormerProducers();
        dropLastBatchIfImpossible(log);
        ReplicaLoss loss = ReplicaLoss.of(
                log.view(), store.writtenHighWatermark(id), topicSettings.log().durability());
        // Without its directory, a replica has nothing to keep.
        if (log.view().damaged() && !store.exists(id)) loss = ReplicaLoss.COMMITTED;
        // As a leader it would write the retry of an uploaded batch again. A new copy gets the leader's producers.
        boolean lacksProducers =
                remote.mode().isServed() && remote.startOffset() < log.tiering().missedProducersEndOffset();
        if (lacksProducers && offline.isLost(id, ReplicaLoss.PARTS)) loss = ReplicaLoss.PARTS;
        if (loss != ReplicaLoss.NONE) {
            if (offline.isLost(id, loss)) {
                log.close();
                offline.add(id, loss);
                return Optional.empty();
            }
            LOG.atError()
                    .addKeyValue("partition", id)
                    .log("the partition's log is damaged; its intact parts are served");
            // Removing the directory is how an operator starts a partition afresh.
            if (store.exists(id) && topicSettings.log().durability() == LogSettings.Durability.FSYNC)
                log.repair().declareLostBelow(store.writtenHighWatermark(id), wallClock.nowMs());
            else store.forgetHighWatermark(id);
        }
        if (!settleEnd(log)) return Optional.empty();
        log.countProducersIn(memory.apply(MemoryKind.PRODUCERS));
        log.countIndexesIn(memory.apply(MemoryKind.INDEXES));
        return Optional.of(new Partition(
                id,
                nodeId,
                lanes.apply(id.toString()),
                wallClock,
                log,
                store.syncer(),
                peers,
                topicSettings.minInSync(),
                maxLagMs,
                store.highWatermark(log)));
    }

    /// Drops a doubtful end of the log if another replica can supply it. Returns false, with the log closed, if the
    /// controller has to be told first.
    private boolean settleEnd(PartitionLog log) {
        if (!offline.isLost(log.id(), ReplicaLoss.UNFIT)) return true;
        log.repair().doubtUnconfirmedEnd();
        long endOffset = ReplicaLoss.believableEndOffset(log.view(), offline.leaderEpoch(log.id()));
        if (endOffset == log.view().endOffset()) return true;
        if (offline.isReliedOn(log.id(), ReplicaLoss.UNFIT)) {
            log.close();
            offline.add(log.id(), ReplicaLoss.UNFIT);
            return false;
        }
        store.forgetHighWatermark(log.id());
        log.truncateTo(endOffset);
        return true;
    }

    /// Without another replica, a gap before the last batch that nothing confirms is a damaged base offset. Returns
    /// true, with the log closed, if there was one.
    private boolean correctsLastOffset(PartitionLog log) {
        PartitionImage state = offline.assigned(log.id()).orElse(null);
        if (state == null || !state.candidates().equals(List.of(nodeId))) return false;
        try {
            if (!log.repair().correctUnconfirmedEnd(state.uncleanEpoch())) return false;
        } finally {
            if (log.isBroken()) log.close();
        }
        LOG.atWarn()
                .addKeyValue("partition", log.id())
                .log("corrected the damaged base offset of the log's last batch");
        return true;
    }

    /// Without another replica, a last batch from a future leader epoch is dropped like one with a wrong checksum.
    private void dropLastBatchIfImpossible(PartitionLog log) {
        LogView view = log.view();
        if (view.lastEpoch() <= offline.leaderEpoch(log.id()) || offline.isLost(log.id(), ReplicaLoss.UNFIT)) return;
        long offset = view.epochs().starts().getLast().startOffset();
        if (view.verify(offset, Long.MAX_VALUE, 1, (_, _) -> {}).nextOffset() == view.endOffset())
            log.truncateTo(offset);
    }
}
