package io.chronik.replication;

import io.chronik.log.cleaner.RetentionReach;
import io.chronik.log.disk.LogFailure;

/// Deletes a replica's old records and idle producers (`docs/design/retention.md`).
public final class ReplicaRetention extends ReplicaPart {
    ReplicaRetention(ReplicaState replica) {
        super(replica);
    }

    /// DeleteRecords: advances the log start offset to `offset`, where -1 means the high watermark.
    public DeleteRecordsResult deleteRecordsBefore(long offset) {
        if (!(replica.role() instanceof Leading)) return new DeleteRecordsResult.NotLeader();
        if (replica.assignment().isMirror()) return new DeleteRecordsResult.ReadOnly();
        long highWatermark = replica.highWatermark();
        long target = offset == -1 ? highWatermark : offset;
        if (target < 0 || target > highWatermark) return new DeleteRecordsResult.OutOfRange(highWatermark);
        if (view().tiered() || replica.partition.tiering().isInDoubt()) return new DeleteRecordsResult.Tiered(target);
        try {
            replica.deleteBelow(target);
            replica.log
                    .retention()
                    .deleteOldSegments(replica.log.view().startOffset(), replica.wallClock.retentionNowMs());
        } catch (LogFailure failure) {
            return new DeleteRecordsResult.StorageFailed(String.valueOf(failure.getMessage()));
        }
        replica.publish();
        replica.notifyListeners(); // Followers wait for the new log start offset.
        return new DeleteRecordsResult.Deleted(replica.log.view().startOffset());
    }

    /// The result of a DeleteRecords.
    public sealed interface DeleteRecordsResult {
        record Deleted(long lowWatermark) implements DeleteRecordsResult {}

        record OutOfRange(long highWatermark) implements DeleteRecordsResult {}

        record NotLeader() implements DeleteRecordsResult {}

        /// Nothing is deleted yet. The log start offset must be raised to `offset` in the metadata.
        record Tiered(long offset) implements DeleteRecordsResult {}

        /// A mirror's log start offset follows its source's.
        record ReadOnly() implements DeleteRecordsResult {}

        record StorageFailed(String message) implements DeleteRecordsResult {}
    }

    /// The lowest log start offset in the ISR as far as the leader knows, or the local one if this replica is not
    /// the leader. Listeners are notified when it advances.
    public long lowWatermark() {
        return replica.role() instanceof Leading leading
                ? leading.lowWatermark()
                : replica.log.view().startOffset();
    }

    /// Applies retention, and returns the bytes freed. It waits for the first assignment, which tells whether the
    /// partition is a mirror.
    public long deleteOldSegments() {
        return deleteOldSegments(Long.MAX_VALUE);
    }

    /// Applies retention, but keeps all records from `keptOffset` on.
    public long deleteOldSegments(long keptOffset) {
        if (replica.isClosed()
                || replica.assignment().equals(Assignment.NONE)
                || replica.awaitsHistoryCheck()
                || replica.partition.tiering().isInDoubt()) return 0;
        replica.adoptRemoteStart();
        long limitOffset = Math.min(replica.expirableEndOffset(), keptOffset);
        long nowMs = replica.wallClock.retentionNowMs();
        long freed = replica.log.retention().deleteOldSegments(limitOffset, nowMs);
        if (isStalled() && keptOffset >= replica.highWatermark())
            replica.log.retention().expireBelow(replica.highWatermark(), nowMs);
        replica.publish();
        return freed;
    }

    /// How far [#deleteOldSegments()] would delete now.
    public RetentionReach reach() {
        long nowMs = replica.wallClock.retentionNowMs();
        if (replica.isClosed()) return new RetentionReach(0, 0, nowMs, -1);
        return isStalled()
                ? replica.log.retention().reachInto(replica.highWatermark(), nowMs)
                : replica.log.retention().reach(replica.highWatermark(), nowMs);
    }

    /// Whether the high watermark waits for followers outside the ISR. Their disks may be full, and they delete nothing
    /// that their leader still serves.
    private boolean isStalled() {
        return replica.role() instanceof Leading leading && leading.isBelowMinInSync();
    }

    /// See [PartitionLog#forgetIdleProducers].
    public void forgetProducersIdleFor(long idleMs) {
        if (!replica.isClosed()) replica.log.forgetIdleProducers(replica.wallClock.retentionNowMs() - idleMs);
    }
}
