package io.chronik.replication;

import io.chronik.log.PartitionLog.FollowerAppend;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.repair.LogPrefix;
import io.chronik.replication.append.MirrorResult;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Brings the records of a backup into a replica's log (`docs/design/backup.md`): at its end before it leads, or at
/// its start while the copy is served.
public final class ReplicaLoading extends ReplicaPart {
    ReplicaLoading(ReplicaState replica) {
        super(replica);
    }

    /// Whether this replica is the elected leader, and must load its backup. It leads in the next leader epoch,
    /// and then aborts the loaded transactions that are open.
    public boolean isLoading() {
        return replica.remote().mustLoad()
                && replica.waitsToLead(replica.assignment().leaderEpoch());
    }

    /// Appends batches from a backup in the same way as [ReplicaMirror#append]. They become durable in the
    /// background. A last call after that, without batches, makes sure that the log starts where the backup does.
    public MirrorResult append(ByteBuffer batches, long endOffset, int leaderEpoch) {
        if (!isLoading() || !replica.waitsToLead(leaderEpoch)) return new MirrorResult.NotMirroring();
        try {
            if (batches.hasRemaining()) replica.log.requireRoomToCatchUp(batches.remaining());
            startLoadedLog(batches);
            return switch (replica.log.mirror().append(batches, endOffset, leaderEpoch, replica.wallClock.nowMs())) {
                case FollowerAppend.Appended _ -> new MirrorResult.Done();
                case FollowerAppend.Rejected(String why) -> new MirrorResult.Invalid(why);
            };
        } catch (LogFailure failure) {
            return new MirrorResult.StorageFailed(String.valueOf(failure.getMessage()));
        } finally {
            replica.syncIfNeeded();
            replica.publish();
        }
    }

    /// Aborts the loaded transactions that are open, because a lost object may have had their markers. Each takes an
    /// offset.
    public MirrorResult abortTransactions(int leaderEpoch) {
        if (!isLoading() || !replica.waitsToLead(leaderEpoch)) return new MirrorResult.NotMirroring();
        try {
            replica.log.mirror().abortTransactions(leaderEpoch, replica.wallClock.nowMs());
            return new MirrorResult.Done();
        } catch (LogFailure failure) {
            return new MirrorResult.StorageFailed(String.valueOf(failure.getMessage()));
        } finally {
            replica.syncIfNeeded();
            replica.publish();
        }
    }

    /// The backup's start offset may be inside its first batch. The log then starts at that batch until it is durable.
    private void startLoadedLog(ByteBuffer batches) {
        long startOffset = replica.remote().startOffset();
        long firstOffset = BatchHeader.isWhole(batches, batches.position())
                ? Math.min(startOffset, BatchHeader.baseOffset(batches, batches.position()))
                : startOffset;
        LogView log = replica.log.view();
        if (log.endOffset() < firstOffset) replica.restartAt(firstOffset);
        else if (log.startOffset() < startOffset && log.durableEndOffset() >= startOffset) replica.startAt(startOffset);
    }

    /// See [LogTiering#setRestoredEnd]. Call it before each assignment.
    public void setRestoredEnd(long endOffset) {
        if (!replica.isClosed()) replica.log.tiering().setRestoredEnd(endOffset);
    }

    /// Begins to return records of the served copy to the local log; see [LogTiering#preparePrefix]. Empty for a
    /// follower until its leader has them all, because it would delete them again.
    public Optional<LogPrefix> preparePrefix() {
        boolean isTurn = replica.role() instanceof Following following
                ? following.confirmLeaderHas(replica.remote().startOffset())
                : replica.role() instanceof Leading;
        return isTurn && replica.remote().isServed()
                ? Optional.of(replica.log.tiering().preparePrefix())
                : Optional.empty();
    }

    /// Returns whether the local log now starts earlier.
    public boolean prepend(LogPrefix prefix) {
        if (replica.isClosed()
                || !replica.remote().isServed()
                || !replica.log.tiering().prepend(prefix, replica.remote().startOffset())) return false;
        replica.publish();
        if (replica.role() instanceof Leading leading) leading.forgetFollowerStarts();
        if (replica.role() instanceof Following following) following.exchangeStarts();
        return true;
    }
}
