package io.chronik.replication;

import io.chronik.log.repair.SegmentRepair;
import io.chronik.log.segment.DamagedRange;
import io.chronik.replication.fetch.DeadEnd;
import java.util.List;
import java.util.Optional;

/// Replaces the damaged parts of a replica's log, and tells when only a new copy helps (`docs/design/log.md`).
public final class ReplicaRepair extends ReplicaPart {
    ReplicaRepair(ReplicaState replica) {
        super(replica);
    }

    /// See [DamageRepair#enable]. Any thread.
    public void enable(Runnable listener) {
        replica.log.repair().enable(listener);
    }

    /// See [PartitionLog#isBroken]. Any thread.
    public boolean isBroken() {
        return replica.log.isBroken();
    }

    /// Why this follower can continue only with an empty log. It does not delete its records itself. Any thread.
    public Optional<DeadEnd> deadEnd() {
        return replica.deadEnd();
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
        if (replica.isClosed() || !replica.log.repair().complete(repair, committedOffset, replica.wallClock.nowMs()))
            return false;
        if (repair.skips(committedOffset, Long.MAX_VALUE) && replica.role() instanceof Leading leading)
            leading.failWaitingAppends();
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
