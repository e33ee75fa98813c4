package io.chronik.replication;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.read.LogView;
import io.chronik.log.repair.SegmentRepair;
import io.chronik.log.segment.DamagedRange;
import io.chronik.replication.fetch.DeadEnd;
import io.chronik.replication.fetch.Dispute;
import io.chronik.replication.fetch.ReplicaEpochs;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces the damaged parts of a replica's log, and tells when only a new copy helps (`docs/design/log.md`).
public final class ReplicaRepair extends ReplicaPart {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);

    ReplicaRepair(ReplicaState replica) {
        super(replica);
    }

    /// See [DamageRepair#enable]. Any thread.
    public void enable(Runnable listener) {
        replica.log.repair().enable(listener);
    }

    /// See [PartitionLog#appendFailure]. Any thread.
    public Optional<String> appendFailure() {
        return replica.log.appendFailure();
    }

    /// See [PartitionLog#resume]. A failure is the next [#appendFailure].
    public void resume() {
        if (replica.isClosed()) return;
        try {
            replica.log.resume();
        } catch (LogFailure stillUnfinished) {
            return;
        }
        replica.publish();
    }

    /// See [PartitionLog#isBroken]. Any thread.
    public boolean isBroken() {
        return replica.log.isBroken();
    }

    /// Why this replica can continue only with an empty log. It does not delete its records itself. Any thread.
    public Optional<DeadEnd> deadEnd() {
        return replica.deadEnd();
    }

    /// Whether compaction may have removed batches from this log or from another replica. Any thread.
    public boolean mayHaveGaps() {
        LogView log = view().log();
        return log.sizeBytes() > 0
                && (replica.log.compaction().isEnabled()
                        || log.cleanEndOffset() > 0
                        || log.compactionLevel().usesFrom(0));
    }

    /// Empty if the replica is in another leader epoch, is damaged, or may still have records that an unclean election
    /// has replaced. Any thread.
    public Optional<ReplicaEpochs> committedEpochs(int leaderEpoch) {
        PartitionView view = view();
        LogView log = view.log();
        boolean isInSync = view.assignment().isr().contains(replica.self);
        boolean isSameLog = isInSync || view.dispute().orElse(null) instanceof Dispute.End;
        if (view.leaderEpoch() != leaderEpoch || view.role() == PartitionView.Role.IDLE || !isSameLog || log.damaged())
            return Optional.empty();
        // An unconfirmed epoch may be too high, and must not refute a batch.
        List<Long> unconfirmed = isInSync && log.hasUnconfirmedEpochs() ? log.unconfirmedEpochStarts() : List.of();
        long endOffset = unconfirmed.stream().reduce(view.highWatermark(), Math::min);
        LeaderEpochHistory history = log.epochs().before(endOffset);
        boolean isComplete = history.equals(log.epochs().before(log.endOffset()));
        return Optional.of(new ReplicaEpochs(history, log.startOffset(), isInSync, isComplete));
    }

    /// Corrects the leader epochs by the [#committedEpochs] of another replica. If they prove that this log has a batch
    /// which was never committed, it is at a [#deadEnd]. Blocks on the disk if they differ, and throws like
    /// [LogView#read].
    public void adoptEpochs(ReplicaEpochs other, int leaderEpoch) {
        if (committedEpochs(leaderEpoch).isEmpty() || deadEnd().isPresent()) return;
        LogView before = replica.log.view();
        long endOffset = view().leading() ? before.endOffset() : replica.highWatermark();
        OptionalLong uncommitted =
                replica.log.repair().adoptEpochs(other.history().before(endOffset));
        // Outside the ISR, either replica may have the only copy of records that the other has lost.
        if (uncommitted.isPresent()
                && other.isInSync()
                && replica.assignment().isr().contains(replica.self)) {
            LOG.atError()
                    .addKeyValue("partition", replica.id)
                    .addKeyValue("offset", uncommitted.getAsLong())
                    .log("this replica has a batch that was never committed; it is quarantined and copied afresh");
            replica.onDeadEnd(DeadEnd.OTHER_HISTORY);
            replica.publish();
        } else if (!replica.log.view().epochs().equals(before.epochs())) {
            LOG.atInfo().addKeyValue("partition", replica.id).log("corrected the leader epochs of compacted offsets");
            replica.publish();
        }
    }

    /// Heals the checkpoints, and returns the damage that needs a copy. Empty if the replica is closed.
    public Optional<List<DamagedRange>> damageToRepair() {
        if (replica.isClosed()) return Optional.empty();
        replica.log.repair().healCheckpoints();
        return Optional.of(replica.log.view().damage());
    }

    /// The caller fills the repair on a background thread, and passes it to [#complete] in any case.
    public Optional<SegmentRepair> prepare(DamagedRange range) {
        return replica.isClosed() ? Optional.empty() : replica.log.repair().prepare(range);
    }

    /// Returns whether the segment was replaced.
    public boolean complete(SegmentRepair repair) {
        long committedOffset = replica.highWatermark();
        if (replica.isClosed()) return false;
        boolean isReplaced = false;
        try {
            isReplaced = replica.log.repair().complete(repair, committedOffset, replica.wallClock.nowMs());
        } finally {
            // A swap that has broken the log is finished later.
            if ((isReplaced || replica.log.isBroken())
                    && repair.skips(committedOffset, Long.MAX_VALUE)
                    && replica.role() instanceof Leading leading) leading.failWaitingAppends();
        }
        if (!isReplaced) return false;
        replica.publish();
        replica.notifyListeners();
        return true;
    }

    /// No source has the records of `lost`. Those below `deletedOffset` are damaged here, and deleted everywhere else.
    public void onTried(List<DamagedRange> lost, long deletedOffset) {
        if (replica.isClosed()) return;
        replica.log.repair().onNoIntactCopy(lost);
        replica.deleteBelow(Math.min(deletedOffset, replica.highWatermark()));
        replica.publish();
        replica.notifyListeners();
    }
}
