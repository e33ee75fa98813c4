package io.chronik.log;

import io.chronik.base.MemoryPool;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.config.LogSettings;
import io.chronik.log.producer.LastStableOffset;
import io.chronik.log.read.LogView;
import io.chronik.log.sync.SyncTask;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// The write-ahead log of one partition: Kafka v2 record batches in offset order.
///
/// Owned by one lane: everything that changes it is called there, one call at a time. [#view()] and what it hands
/// out may be used from any thread. Appends go to the page cache; they are durable below
/// [LogView#durableEndOffset()], which moves when a [DiskSyncer] round has finished and its event has run on the
/// owner's lane.
public interface PartitionLog extends AutoCloseable {
    TopicIdPartition id();

    /// The latest published state: consistent in itself, replaced as a whole after each change.
    LogView view();

    /// Appends one produce request's batch as the partition's leader: validates it (see [AppendResult.Rejected]),
    /// detects duplicates, assigns offsets and the leader epoch in place in `records`' own buffer, and writes it.
    /// `nowMs` is wall-clock time, for timestamps, time-based roll and producer expiry.
    /// The buffer belongs to the caller again when this returns.
    /// Throws [LogFailure] when the disk refused; then nothing of `records` is visible or will become so.
    AppendResult appendAsLeader(MemoryRecords records, int leaderEpoch, Origin origin, long nowMs);

    /// The coordinator of the producer's transaction has said that it may write here; it was asked when the log
    /// ended at `askedAt`. False when a transaction of the producer has ended here since then: it has to be asked
    /// again. Without this a batch that begins a transaction is refused (INVALID_TXN_STATE). `ownEpoch`: no other
    /// transaction of the producer has this epoch (transaction version 2), so that its sequences begin with 0.
    boolean admitTransaction(long producerId, short producerEpoch, boolean ownEpoch, long askedAt);

    /// A client's records were refused for the moment, and are expected again: what their producer has sent
    /// behind them is not taken before them.
    void onRetriableRejection(MemoryRecords records);

    /// Appends the end of a transaction as the partition's leader; of one that has not written here it does no harm.
    /// `transactionVersion` is the coordinator's. Throws as [#appendAsLeader].
    AppendResult appendMarker(EndMarker marker, int transactionVersion, int leaderEpoch, long nowMs);

    /// Where the records end that are decided: all below belong to no transaction, or to one that has ended by a
    /// marker below `highWatermark`.
    LastStableOffset lastStableOffset(long highWatermark);

    /// Appends batches fetched from the leader, offsets and epochs as they are. They begin at the end offset, or
    /// above it where compaction has left a gap; an empty log also takes the batch that its start offset is in. All
    /// of `records` is appended, or nothing. Throws [LogFailure] when the disk refused; then nothing of `records`
    /// is visible or will become so.
    FollowerAppend appendAsFollower(MemoryRecords records, long nowMs);

    /// Cuts everything at and above `endOffset`, and the whole batch that it is in. Used by a follower whose log
    /// diverged. Durable when it returns.
    void truncateTo(long endOffset);

    /// Drops everything: the log is empty and begins at `offset`. Used by a follower that is behind where its
    /// leader's log begins. Durable when it returns.
    void restartAt(long offset);

    /// Makes `startOffset` the first offset that may be read (DeleteRecords, retention). Never moves back; durable
    /// when it returns. Whole segments below it are deleted later by [#deleteOldSegments].
    void advanceStartOffset(long startOffset);

    /// A leader starts an epoch at its end offset (KIP-101): recorded with the first append of that epoch at the
    /// latest.
    void beginEpoch(int leaderEpoch);

    /// What [DiskSyncer] must make durable now; any thread. See [SyncTask].
    SyncTask syncTask();

    /// The round that took `task` has made it durable. On the owner's lane.
    void onSynced(SyncTask task);

    /// Applies changed topic settings (roll, retention, limits…) from now on.
    void configure(LogSettings settings);

    /// Producers may come that were at another log before, with whatever sequence they have there: one of the same
    /// topic name, which was deleted. To be said before the first append; until the log is closed.
    void admitFormerProducers();

    /// From now on the log's producers count in `pool`, and a client's batch of a new producer is rejected with
    /// POLICY_VIOLATION when there is no room. Followers and recovery take every producer. Called at most once.
    void countProducersIn(MemoryPool pool);

    /// From now on the index of the active segment counts in `pool`. While that is full, the log indexes fewer batches
    /// than `index.interval.bytes` asks for. Called at most once.
    void countIndexesIn(MemoryPool pool);

    /// Frees the state of producers that have no open transaction and last appended before `olderThanMs`. Such a
    /// producer may continue with any sequence, but a retry of one of its earlier batches is not recognized.
    void forgetIdleProducers(long olderThanMs);

    /// Drops segments that retention by time or size, or the start offset, no longer keeps; never the active one's
    /// live records above `highWatermark`. Rolls the active segment when its age asks for it. Returns the bytes
    /// freed.
    long deleteOldSegments(long highWatermark, long nowMs);

    /// Begins a compaction when the topic asks for one and enough has changed: a job for a background thread. Covers
    /// complete segments below the [stable end][#lastStableOffset] of `highWatermark`. At most one at a time; empty
    /// while one is running.
    Optional<Compaction> prepareCompaction(long highWatermark, long nowMs);

    /// Takes the outcome of `compaction`, which has run: from now on the log reads the compacted segments. Nothing
    /// changes when it failed, or when the log has lost one of its segments meanwhile (truncation, retention).
    /// Returns the bytes saved. On the owner's lane; blocks for a few small writes.
    long completeCompaction(Compaction compaction);

    /// Closes files after writing checkpoints (producer state, indexes) so that the next open needs no scan, given
    /// a clean-shutdown marker. The log has been synced.
    @Override
    void close();

    /// Deletes the partition's files. The log is closed by this.
    void delete();

    /// What became of a follower's append.
    sealed interface FollowerAppend {
        record Appended(long endOffset) implements FollowerAppend {}

        /// The bytes are not what the log goes on with: not whole batches, a checksum that fails, offsets or epochs
        /// that go back.
        record Rejected(String why) implements FollowerAppend {}
    }

    /// Who appends: clients may not write control batches, and coordinators are not asked for producer state.
    enum Origin {
        CLIENT,
        COORDINATOR
    }
}
