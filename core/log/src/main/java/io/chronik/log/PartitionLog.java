package io.chronik.log;

import io.chronik.base.MemoryPool;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.config.LogSettings;
import io.chronik.log.producer.LastStableOffset;
import io.chronik.log.read.LogView;
import io.chronik.log.space.Writer;
import io.chronik.log.sync.SyncTask;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// The log of one partition: Kafka v2 record batches in offset order.
///
/// One lane owns the log, and every method that changes it must be called there. [#view()] and everything that it
/// returns may be used on any thread. An append is not durable when it returns. Records are durable below
/// [LogView#durableEndOffset()], which advances when the `DiskSyncer` has completed a group commit and [#onSynced]
/// has run on the lane.
public interface PartitionLog extends AutoCloseable {
    TopicIdPartition id();

    /// The latest published snapshot. Each change replaces it as a whole.
    LogView view();

    LogRetention retention();

    LogCompaction compaction();

    DamageRepair repair();

    LogMirror mirror();

    LogTiering tiering();

    /// Appends the batch of one Produce request as the leader. Validates it (see [AppendResult.Rejected]), detects
    /// duplicates, assigns the offsets and the leader epoch in the buffer of `records`, and writes it. The caller
    /// may reuse the buffer when this returns. `nowMs` is wall-clock time, for timestamps, rolling and producer
    /// expiration. Throws `LogFailure` if the write fails; none of the records is then visible, now or later.
    AppendResult appendAsLeader(MemoryRecords records, int leaderEpoch, Origin origin, long nowMs);

    /// Records that the transaction coordinator has verified this partition for the producer's transaction
    /// (KIP-890). Without that, the first batch of a transaction is rejected with INVALID_TXN_STATE.
    ///
    /// `askedAt` is the log end offset at the time of the verification request. Returns false if a transaction of
    /// the producer may have ended since then, in which case it must be verified again. `ownEpoch` means that no
    /// other transaction of the producer has this epoch (transaction version 2), so its sequence numbers start at
    /// 0.
    boolean admitTransaction(long producerId, short producerEpoch, boolean ownEpoch, long askedAt);

    /// A client's batch was rejected with a retriable error. The producer's later batches must not be accepted
    /// before the retry.
    void onRetriableRejection(MemoryRecords records);

    /// Appends a transaction marker as the leader. A marker for a transaction that has not written here is
    /// harmless. `transactionVersion` is the coordinator's. Throws like [#appendAsLeader].
    AppendResult appendMarker(EndMarker marker, int transactionVersion, int leaderEpoch, long nowMs);

    /// The last stable offset. Every record below it is either not transactional, or belongs to a transaction whose
    /// marker is below `highWatermark`.
    LastStableOffset lastStableOffset(long highWatermark);

    /// Appends batches fetched from the leader, keeping their offsets and epochs. They must start at the end
    /// offset, or above it where compaction has left a gap. An empty log also accepts the batch that contains its
    /// start offset. Appends all of `records` or nothing. Throws `LogFailure` if the write fails; none of the
    /// records is then visible, now or later.
    ///
    /// `source` is the leader's history of these offsets. Its level must pass [LogCompaction#canContinueFrom].
    /// The batches may take at least the room of `writer`.
    FollowerAppend appendAsFollower(MemoryRecords records, LogHistory source, Writer writer, long nowMs);

    default FollowerAppend appendAsFollower(MemoryRecords records, LogHistory source, long nowMs) {
        return appendAsFollower(records, source, Writer.RECORDS, nowMs);
    }

    /// Appends batches from a leader that has not compacted them.
    default FollowerAppend appendAsFollower(MemoryRecords records, long nowMs) {
        return appendAsFollower(records, LogHistory.NONE, nowMs);
    }

    /// Saves the records from `fromOffset` on in the quarantine, before the log is truncated to `truncationOffset` or
    /// restarts there. Blocks, and throws `LogFailure` without changing the log.
    void keepAside(long fromOffset, long truncationOffset, long nowMs);

    /// Like [#keepAside] before a truncation to `offset`, but only as much of the log's end as the disk has room for.
    /// Returns the offset to truncate to. That frees the room for the next part.
    long keepEndAside(long offset, long nowMs);

    /// Removes everything at or above `endOffset`, including the whole batch that contains it. Used by a follower
    /// whose log has diverged. Durable when it returns.
    void truncateTo(long endOffset);

    /// Removes everything, leaving an empty log that starts at `offset`. Used by a follower that has fallen behind
    /// its leader's log start offset. Durable when it returns.
    default void restartAt(long offset) {
        restartAt(LogStart.confirmed(offset));
    }

    /// Like [#restartAt(long)], for a start that may not be confirmed.
    void restartAt(LogStart start);

    LogStart start();

    /// If the last batch follows a gap, makes it durable with a checkpoint that confirms the gap, and blocks for that.
    /// After a failure, the next call tries again.
    void confirmEnd();

    /// Advances and confirms the log start offset. It never moves back, and is durable when this
    /// returns. [LogRetention] later deletes the segments that are entirely below it.
    void advanceStartOffset(long startOffset);

    /// Starts a leader epoch at the end offset (KIP-101). The epoch is stored with its first append at the latest.
    /// Throws `LogFailure` if the log was being copied, and cannot store that it ends here.
    void beginEpoch(int leaderEpoch);

    /// The data that the `DiskSyncer` must make durable now. Any thread.
    SyncTask syncTask();

    /// A group commit has made `task` durable.
    void onSynced(SyncTask task);

    /// Applies changed topic configs from now on.
    void configure(LogSettings settings);

    /// Accepts any first sequence number from unknown producers until the log is closed. Needed when a topic of the
    /// same name was deleted, because its producers continue here. Call it before the first append.
    void admitFormerProducers();

    /// From now on the log's producers count in `pool`, and a client's batch of a new producer is rejected with
    /// POLICY_VIOLATION when there is no room. Followers and recovery take every producer. Called at most once.
    void countProducersIn(MemoryPool pool);

    /// From now on the index of the active segment counts in `pool`. While that is full, the log indexes fewer
    /// batches than `index.interval.bytes` asks for. Called at most once.
    void countIndexesIn(MemoryPool pool);

    /// Frees the state of producers that have no open transaction and last appended before `olderThanMs`. Such a
    /// producer may continue with any sequence, but a retry of one of its earlier batches is not recognized.
    void forgetIdleProducers(long olderThanMs);

    /// Seals the active segment, so that it can be deleted while appends go on.
    void roll();

    /// Whether the log takes no appends because of a failed truncation, until it is opened again, or of an unfinished
    /// swap, until it is resumed. Any thread.
    boolean isBroken();

    /// Why the log rejects appends, if it does: because it is broken, or because the disk has refused the last. Any
    /// thread.
    Optional<String> appendFailure();

    /// Sets what runs when [#isBroken] or the presence of an [#appendFailure] changes.
    void onConditionChanged(Runnable listener);

    /// Finishes a swap that a failure has interrupted, or throws `LogFailure`. Call it every few seconds while there is
    /// an [#appendFailure], which then ends even without another append.
    void resume();

    /// Throws `LogFailure` unless the disk has room for an append that can wait, because it only catches up.
    void requireRoomToCatchUp(int sizeBytes);

    /// Fsyncs what is not durable yet, records a checkpoint so that the next open needs no scan, and closes the
    /// files.
    @Override
    void close();

    /// Closes the log and deletes its files.
    void delete();

    /// The result of an append of batches that already have their offsets.
    sealed interface FollowerAppend {
        record Appended(long endOffset) implements FollowerAppend {}

        /// The data does not continue the log: a batch is incomplete or has a wrong CRC, or offsets or epochs
        /// go backwards.
        record Rejected(String why) implements FollowerAppend {}
    }

    /// Who appends. A client's batch is fully validated and may not be a control batch. A coordinator's batches are
    /// not checked for sequence numbers.
    enum Origin {
        CLIENT,
        COORDINATOR
    }
}
