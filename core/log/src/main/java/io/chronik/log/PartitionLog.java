package io.chronik.log;

import io.chronik.base.MemoryPool;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.cleaner.RetentionReach;
import io.chronik.log.cleaner.Uploaded;
import io.chronik.log.config.LogSettings;
import io.chronik.log.producer.CutTransaction;
import io.chronik.log.producer.LastStableOffset;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.read.LogView;
import io.chronik.log.repair.LogPrefix;
import io.chronik.log.repair.SegmentRepair;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.sync.SyncTask;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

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

    /// Appends the batch of one Produce request as the leader. Validates it (see [AppendResult.Rejected]), detects
    /// duplicates, assigns the offsets and the leader epoch in the buffer of `records`, and writes it. The caller
    /// may reuse the buffer when this returns. `nowMs` is wall-clock time, for timestamps, rolling and producer
    /// expiration. Throws `LogFailure` if the write fails; none of the records is then visible, now or later.
    AppendResult appendAsLeader(MemoryRecords records, int leaderEpoch, Origin origin, long nowMs);

    /// Records that the transaction coordinator has verified this partition for the producer's transaction
    /// (KIP-890). Without that, the first batch of a transaction is rejected with INVALID_TXN_STATE.
    ///
    /// `askedAt` is the log end offset at the time of the verification request. Returns false if a transaction of
    /// the producer has ended here since then, in which case it must be verified again. `ownEpoch` means that no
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
    FollowerAppend appendAsFollower(MemoryRecords records, long nowMs);

    /// Appends complete batches from another cluster as the leader, with their offsets and timestamps, and then
    /// fills the log with empty batches up to `endOffset` (`docs/design/links.md`). The topic's limits,
    /// timestamp type and compression do not apply. The batches are changed in place.
    ///
    /// It may append only some of the first batches: when it throws `LogFailure`, or at a gap of more than 2^37
    /// offsets. The caller continues from the log's end.
    FollowerAppend appendMirrored(ByteBuffer batches, long endOffset, int leaderEpoch, long nowMs);

    /// Aborts the open transaction of a mirrored producer, at an offset where the source has no batch.
    void abortInGap(long producerId, int leaderEpoch, long nowMs);

    /// Aborts every open transaction of a mirrored producer, because its marker will never arrive.
    void abortMirroredTransactions(int leaderEpoch, long nowMs);

    /// While the log is a mirror, `retention.ms` and `retention.bytes` do not apply. It loses only the records below
    /// its start offset, which follows the source's.
    void setMirror(boolean mirror);

    /// Tells retention how much is in the object store; null if the log is not tiered. See [LocalRetention]. A tiered
    /// log is not compacted.
    void setUploaded(@Nullable Uploaded uploaded);

    /// Whether the topic has `remote.storage.enable=true`.
    boolean isTieringEnabled();

    /// Appends an abort marker for each of `open` that has no marker from `fromOffset` on. Reads all batch headers from
    /// there.
    void abortCutTransactions(List<CutTransaction> open, long fromOffset, int leaderEpoch, long nowMs);

    /// What the log knows of its producers from the batches below its start offset.
    ProducerSnapshot producersAtStart();

    /// Takes over the [#producersAtStart()] of another replica, after [#restartAt] that replica's start offset.
    void adoptProducers(ProducerSnapshot snapshot);

    /// Whether `cleanup.policy` includes `compact`.
    boolean isCompacted();

    /// Removes everything at or above `endOffset`, including the whole batch that contains it. Used by a follower
    /// whose log has diverged. Durable when it returns.
    void truncateTo(long endOffset);

    /// Removes everything, leaving an empty log that starts at `offset`. Used by a follower that has fallen behind
    /// its leader's log start offset. Durable when it returns.
    default void restartAt(long offset) {
        restartAt(LogStart.confirmed(offset));
    }

    /// The same for a start that may not be confirmed.
    void restartAt(LogStart start);

    LogStart start();

    /// Recovery found neither the batches below this offset nor a snapshot of their producers.
    long missedProducersEndOffset();

    /// Treats the last batch as damaged if recovery has found it after a gap that nothing confirms. Call it right after
    /// opening, if another replica can supply the batch.
    void doubtUnconfirmedEnd();

    /// If the log is durable and its last batch follows a gap, writes a checkpoint that confirms the gap. Blocks then.
    void confirmEnd();

    /// The offset below which retention permits deleting at `nowMs`, among the records from `fromOffset` up to
    /// `toOffset`, wherever the segments end. `lags` if the partition has more records than this log. Blocks.
    long expiredEndOffset(long fromOffset, long toOffset, boolean lags, long nowMs);

    /// Advances and confirms the log start offset. It never moves back, and is durable when this
    /// returns. [#deleteOldSegments] later deletes the segments that are entirely below it.
    void advanceStartOffset(long startOffset);

    /// The caller fills the result on a background thread, passes it to [#prepend], and closes it.
    LogPrefix preparePrefix();

    /// Durably lowers the start offset to that of `prefix`, but not below `lowestOffset`. Returns false, and changes
    /// nothing, if the prefix no longer fits. The producer state stays as it is.
    boolean prepend(LogPrefix prefix, long lowestOffset);

    /// The batches below `endOffset` were restored from another log, so a producer with one of their ids starts anew.
    void setRestoredEnd(long endOffset);

    /// Starts a leader epoch at the end offset (KIP-101). The epoch is stored with its first append at the latest.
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

    /// Deletes the segments that exceed time or size retention or are below the start offset, but never one with
    /// records at or above `highWatermark`. Also rolls the active segment if it is too old. Returns the bytes
    /// freed.
    long deleteOldSegments(long highWatermark, long nowMs);

    /// How far [#deleteOldSegments] would delete at most. Changes nothing.
    RetentionReach retentionReach(long highWatermark, long nowMs);

    /// Prepares a compaction to run on a background thread, if the topic is compacted and enough of it is dirty. It
    /// covers sealed segments below the [last stable offset][#lastStableOffset]. Empty while another compaction is
    /// running.
    default Optional<Compaction> prepareCompaction(long highWatermark, long nowMs) {
        return prepareCompaction(highWatermark, Long.MAX_VALUE, nowMs);
    }

    /// The same, but leaves the records from `keptOffset` on alone.
    Optional<Compaction> prepareCompaction(long highWatermark, long keptOffset, long nowMs);

    /// The offset below which [#prepareCompaction] would compact at most, or 0 if no compaction is due.
    long compactionEndOffset(long highWatermark, long nowMs);

    /// Seals the active segment, so that it can be deleted while appends go on.
    void roll();

    /// Replaces the source segments with the output of `compaction`, which has run. Changes nothing if it failed,
    /// or if truncation or retention has removed one of its sources meanwhile. Returns the bytes saved. Blocks for
    /// a few small writes.
    long completeCompaction(Compaction compaction);

    /// `listener` runs on any thread when there is something to repair, and must not block. From now on, damage
    /// [awaits repair][LogView#awaitsRepair], and the log rejects a leader's appends while some of that is unseen.
    void repairWith(Runnable listener);

    /// Extends the log to `endOffset` with a damaged range, so that lost offsets are not assigned again. All of the
    /// log must be durable.
    void declareLostBelow(long endOffset, long nowMs);

    /// Whether a failed truncation or swap keeps the log from taking appends until it is opened again. Any thread.
    boolean isBroken();

    /// No source has the records of `ranges`. Replaces the result of the last call.
    void onNoIntactCopy(List<DamagedRange> ranges);

    /// If a scrub has asked for it, reads the checkpoint files back and rewrites those that are wrong.
    void healCheckpoints();

    /// Seals the segment of `range`, and prepares its repair. Empty if the range has changed, or while a compaction
    /// or another repair is running.
    Optional<SegmentRepair> prepareRepair(DamagedRange range);

    /// Ends `repair`, and replaces its segment if it was finished and still applies. Returns whether it did.
    boolean completeRepair(SegmentRepair repair, long nowMs);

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
