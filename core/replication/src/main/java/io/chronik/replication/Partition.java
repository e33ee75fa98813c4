package io.chronik.replication;

import io.chronik.base.Lane;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.FollowerAppend;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.cleaner.RetentionReach;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.repair.LogPrefix;
import io.chronik.log.repair.SegmentRepair;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.replication.fetch.DeadEnd;
import io.chronik.replication.fetch.FetchResult;
import io.chronik.replication.fetch.FollowerPosition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One replica of one partition, and the only object that changes its log and its role.
///
/// ```
///   Idle ──assign(leader = self)──▶ Leading        any ──assign(newer leader epoch)──▶ that epoch's role
///   Idle ──assign(leader = other)─▶ Following      any ──assign(not a replica)───────▶ Idle
///                                                  any ──close, delete───────────────▶ Closed
/// ```
///
/// This class dispatches each call to the current role, [Leading] or [Following]. [ReplicaState] holds what
/// outlives a role.
///
/// ## Invariants
///
/// - Every method runs on the partition's lane, except [#lane()], [#id()] and those that say "any thread".
///   Other threads read the immutable [PartitionView], which is published before listeners are notified.
/// - Assignments are applied in partition epoch order, and older ones are ignored. Each leader epoch gets a new
///   role object, so no progress, proposal or waiting append survives a leader change.
/// - The steps that commit, acknowledge or remove records are checked before they take effect
///   (`docs/design/replication.md`). A violation is an exception on the lane, and so stops the node.
/// - Safety depends on leader epochs and the committed ISR, never on time. Timeouts only decide when a follower
///   leaves the ISR and how long a client waits.
///
/// After a crash, only the log and a possibly stale high watermark checkpoint remain. The replica starts as `Idle`
/// and waits for an assignment.
public final class Partition {
    private static final Logger LOG = LoggerFactory.getLogger(Partition.class);
    private static final long RETRY_LEADING_MS = 1_000;

    private final ReplicaState replica;
    private final ReplicaCompaction compaction;
    private volatile @Nullable TieringProposal tiering;
    private final long maxLagMs;
    private int minInSyncReplicas;

    /// `highWatermark` is what this replica knows to be committed; a value that is too low is harmless. A follower
    /// that has not caught up for `maxLagMs` (`replica.lag.time.max.ms`) is removed from the ISR.
    public Partition(
            TopicIdPartition id,
            int self,
            Lane lane,
            WallClock wallClock,
            PartitionLog log,
            DiskSyncer syncer,
            PartitionPeers peers,
            int minInSyncReplicas,
            long maxLagMs,
            long highWatermark) {
        this.replica = new ReplicaState(this, id, self, lane, wallClock, log, syncer, peers, highWatermark);
        this.compaction = new ReplicaCompaction(replica);
        this.maxLagMs = maxLagMs;
        this.minInSyncReplicas = minInSyncReplicas;
    }

    public TopicIdPartition id() {
        return replica.id;
    }

    public Lane lane() {
        return replica.lane;
    }

    /// The latest published state. Any thread.
    public PartitionView view() {
        return replica.view();
    }

    /// Calls `listener` once with the current state, and then after every change.
    public void addListener(HighWatermarkListener listener) {
        replica.listeners().add(listener);
        listener.onChange(view());
    }

    public void removeListener(HighWatermarkListener listener) {
        replica.listeners().remove(listener);
    }

    /// Runs `subscriber` on the lane for every change that a consumer can see, before any append is acknowledged
    /// because of it. It must not block or change the partition. Any thread: a caller that reads [#view()]
    /// afterwards misses no change.
    public void subscribe(Runnable subscriber) {
        replica.subscribers().add(subscriber);
    }

    /// Any thread. A notification that has begun may still reach `subscriber`.
    public void unsubscribe(Runnable subscriber) {
        replica.subscribers().remove(subscriber);
    }

    /// `forget` durably removes the stored high watermark. It runs when a lower one has been published, which
    /// only an unclean election causes. Call this before the first assignment.
    public void onUncommit(Runnable forget) {
        replica.onUncommit(forget);
    }

    /// Calls `listener` after every append as the leader.
    public void addEndListener(LogEndListener listener) {
        replica.endListeners().add(listener);
    }

    public void removeEndListener(LogEndListener listener) {
        replica.endListeners().remove(listener);
    }

    // ---- Roles ----

    /// Applies the partition's new state from the metadata. An older state than the current one is ignored.
    public void assign(Assignment next) {
        Assignment before = replica.assignment();
        if (replica.isClosed() || !next.isNewerThan(before)) return;
        replica.assign(next);
        replica.log.mirror().setEnabled(next.isMirror());
        boolean sameRole = next.leaderEpoch() == before.leaderEpoch()
                && next.leader() == before.leader()
                && next.replicas().contains(replica.self) == before.replicas().contains(replica.self);
        if (!sameRole) takeRole(next);
        else if (replica.role() instanceof Leading leading) {
            if (next.partitionEpoch() > before.partitionEpoch()) leading.onAssigned();
            if (before.isMirror()) leading.mirror().abortOpenTransactionsIfPromoted();
        }
        replica.publish();
        replica.notifyListeners();
    }

    /// Applies the state of the partition's copy in the object store, unless it is older than the current one. Call it
    /// before [#assign] with the assignment from the same image.
    public void assignRemote(RemotePart next) {
        if (replica.isClosed() || next.version() <= replica.remote().version()) return;
        try {
            if (!next.isServed()) replica.adoptStartOf(next);
        } catch (LogFailure failure) {
            LOG.atWarn()
                    .addKeyValue("partition", replica.id)
                    .setCause(failure)
                    .log("could not store the log start offset; deleted records may be readable again");
        }
        replica.setRemote(next);
        replica.publish();
    }

    /// The leader is about to commit its log start offset as that of a tiered copy. The commit can arrive
    /// at any later time, even after tiering was switched off and on again, and would then bring deleted records
    /// back. So the start offset stays until the copy or the leader has changed. Returns false if records from
    /// `startOffset` on may be deleted already. Any thread.
    public boolean proposeTiering(int leaderEpoch, long remoteVersion, long startOffset) {
        tiering = new TieringProposal(leaderEpoch, remoteVersion);
        // Read afterwards: a deletion needs tiering to be off, so this view shows it, or it sees the proposal.
        PartitionView now = view();
        return now.tiered() && now.log().startOffset() <= startOffset;
    }

    /// Whether tiering is off while such a commit can still arrive. Any thread.
    public boolean isTieringInDoubt() {
        PartitionView now = view();
        TieringProposal proposed = tiering;
        return proposed != null
                && !now.tiered()
                && proposed.leaderEpoch == now.leaderEpoch()
                && proposed.remoteVersion == now.remote().version();
    }

    private record TieringProposal(int leaderEpoch, long remoteVersion) {}

    private void takeRole(Assignment assignment) {
        leaveRole();
        boolean isReplica = assignment.replicas().contains(replica.self);
        if (!isReplica || assignment.leader() == Assignment.NO_LEADER) replica.become(new ReplicaRole.Idle());
        else if (assignment.leader() != replica.self) follow();
        else if (replica.remote().mustLoad()) replica.become(new ReplicaRole.Idle());
        else lead();
    }

    private void leaveRole() {
        switch (replica.role()) {
            case Leading leading -> leading.failWaitingAppends();
            case Following following -> following.end();
            case ReplicaRole.Idle idle -> {}
            case ReplicaRole.Closed closed -> {}
        }
    }

    private void lead() {
        try {
            RemoteContinuation.alignLog(replica);
            replica.log.beginEpoch(replica.assignment().leaderEpoch());
            RemoteContinuation.abortCutTransactions(replica);
        } catch (LogFailure failure) {
            leadLater(failure);
            return;
        }
        Leading leading = new Leading(replica, minInSyncReplicas, maxLagMs);
        replica.become(leading);
        leading.begin();
    }

    private void leadLater(LogFailure failure) {
        LOG.atError()
                .addKeyValue("partition", replica.id)
                .setCause(failure)
                .log("the log cannot continue its copy in the object store; retrying");
        int leaderEpoch = replica.assignment().leaderEpoch();
        replica.become(new ReplicaRole.Idle());
        replica.lane.after(RETRY_LEADING_MS, () -> leadIfWaiting(leaderEpoch));
    }

    /// Whether this replica was elected in `leaderEpoch`, and has not begun to lead.
    private boolean waitsToLead(int leaderEpoch) {
        return replica.role() instanceof ReplicaRole.Idle
                && replica.assignment().leader() == replica.self
                && replica.assignment().leaderEpoch() == leaderEpoch;
    }

    private void leadIfWaiting(int leaderEpoch) {
        if (!waitsToLead(leaderEpoch)) return;
        lead();
        replica.publish();
        replica.notifyListeners();
    }

    private void follow() {
        Following following = new Following(replica, maxLagMs);
        replica.become(following);
        following.begin();
    }

    /// Applies changed topic configs.
    public void configure(LogSettings settings, int newMinInSyncReplicas) {
        if (replica.isClosed()) return;
        replica.log.configure(settings);
        replica.updateUploaded();
        minInSyncReplicas = newMinInSyncReplicas;
        if (replica.role() instanceof Leading leading) leading.setMinInSync(newMinInSyncReplicas);
        replica.publish();
    }

    // ---- Leading ----

    /// Appends a client's batch. Calls `reply` when the batch is as durable as `acks` requires, when the append
    /// fails, or after `timeoutMs`. The buffer of `records` is not used after this returns.
    public void append(MemoryRecords records, Acks acks, int timeoutMs, AppendReply reply) {
        if (replica.role() instanceof Leading leading) leading.append(records, acks, timeoutMs, reply);
        else {
            onRetriableRejection(records);
            reply.on(new AppendOutcome.NotLeader());
        }
    }

    /// Reports a batch that was rejected before it got here; see [PartitionLog#onRetriableRejection]. This applies
    /// in every role, because the replica may be the leader by the time the producer's next batch arrives.
    public void onRetriableRejection(MemoryRecords records) {
        replica.log.onRetriableRejection(records);
    }

    /// Appends a coordinator's batches and immediately returns the new log end offset. The caller learns from the
    /// high watermark when they are committed.
    ///
    /// The append fails unless the coordinator's `leaderEpoch` is current. When a node regains leadership, its old
    /// coordinator can still be running for a moment, and does not know what the leaders in between have written.
    public CoordinatorAppendResult appendAsCoordinator(MemoryRecords records, int leaderEpoch) {
        return replica.role() instanceof Leading leading && replica.assignment().leaderEpoch() == leaderEpoch
                ? leading.appendAsCoordinator(records)
                : new CoordinatorAppendResult.NotLeader();
    }

    /// Like [#appendAsCoordinator], for a transaction marker. `transactionVersion` is the transaction
    /// coordinator's.
    public CoordinatorAppendResult appendMarkerAsCoordinator(
            EndMarker marker, int transactionVersion, int leaderEpoch) {
        return replica.role() instanceof Leading leading && replica.assignment().leaderEpoch() == leaderEpoch
                ? leading.appendMarkerAsCoordinator(marker, transactionVersion)
                : new CoordinatorAppendResult.NotLeader();
    }

    /// Appends a transaction marker, and calls `reply` when it is committed.
    public void appendMarker(EndMarker marker, int transactionVersion, int timeoutMs, AppendReply reply) {
        if (replica.role() instanceof Leading leading) {
            leading.appendMarker(marker, transactionVersion, timeoutMs, reply);
        } else reply.on(new AppendOutcome.NotLeader());
    }

    /// Appends the marker of a transaction that ended while the topic was deleted. It does not wait for
    /// `min.insync.replicas`, or the producer's next transaction could get in first and merge with the open one.
    public void appendMissedMarker(EndMarker marker, int transactionVersion, AppendReply reply) {
        if (replica.role() instanceof Leading leading) leading.appendMissedMarker(marker, transactionVersion, reply);
        else reply.on(new AppendOutcome.NotLeader());
    }

    /// Records that the coordinator has verified this partition for the producer's transaction. `asked` is the view
    /// from when the verification was requested. Returns false if the verification is out of date. See
    /// [PartitionLog#admitTransaction].
    public boolean admitTransaction(long producerId, short producerEpoch, boolean ownEpoch, PartitionView asked) {
        if (replica.assignment().isMirror()) return true; // Nothing to record: the batch will be rejected.
        // A mirror keeps no markers, so the log cannot tell whether the transaction has ended since.
        if (asked.assignment().isMirror()) return false;
        return replica.role() instanceof Leading
                && replica.assignment().leaderEpoch() == asked.leaderEpoch()
                && replica.log.admitTransaction(
                        producerId, producerEpoch, ownEpoch, asked.log().endOffset());
    }

    /// The result of a coordinator's append.
    public sealed interface CoordinatorAppendResult {
        record Appended(long endOffset) implements CoordinatorAppendResult {}

        record NotLeader() implements CoordinatorAppendResult {}

        record Failed(Errors error, String message) implements CoordinatorAppendResult {}
    }

    /// Validates a follower's fetch and, if it is valid, records the follower's position. The caller reads the
    /// records from the view in the result.
    public FollowerCheck onFollowerFetch(FollowerPosition position) {
        if (replica.log.view().isEndUncertain(position.lastFetchedEpoch()))
            return new FollowerCheck.Rejected(Errors.KAFKA_STORAGE_ERROR);
        return replica.role() instanceof Leading leading
                ? leading.onFollowerFetch(position)
                : new FollowerCheck.Rejected(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /// The lowest log start offset in the ISR as far as the leader knows, or the local one if this replica is not
    /// the leader. Listeners are notified when it advances.
    public long lowWatermark() {
        return replica.role() instanceof Leading leading
                ? leading.lowWatermark()
                : replica.log.view().startOffset();
    }

    /// The replicas from which the controller can cleanly elect the next leader: the ISR, and those that have been
    /// proposed for it. Empty unless this replica leads in `leaderEpoch`.
    public List<Integer> maximalIsr(int leaderEpoch) {
        return replica.role() instanceof Leading leading && replica.assignment().leaderEpoch() == leaderEpoch
                ? leading.maximalIsr()
                : List.of();
    }

    /// Called periodically. Proposes an ISR change if a follower has lagged for too long or has caught up.
    public void checkIsr() {
        if (replica.role() instanceof Leading leading) leading.proposeIsr();
    }

    /// The outcome of an ISR proposal. It is ignored if the proposal is from an earlier leader epoch.
    public void onIsrProposalResult(IsrProposal proposal, IsrProposalResult result) {
        if (proposal.leaderEpoch() != replica.assignment().leaderEpoch()) return;
        if (replica.role() instanceof Leading leading) leading.onIsrAnswer(proposal, result);
    }

    // ---- Leading a mirror ----

    /// Appends batches from a link's source; see [LogMirror#append]. A partition takes either these or
    /// its clients' batches, as its assignment says, so the two never interleave.
    public MirrorResult appendMirrored(ByteBuffer batches, long endOffset, int leaderEpoch) {
        return asMirror(leaderEpoch, mirror -> mirror.append(batches, endOffset));
    }

    /// See [LogMirror#abortInGap].
    public MirrorResult abortInGap(long producerId, int leaderEpoch) {
        return asMirror(leaderEpoch, mirror -> mirror.abortInGap(producerId));
    }

    /// The source's log starts at `startOffset`. The mirror's follows as soon as its high watermark allows.
    public void onSourceStart(long startOffset, int leaderEpoch) {
        if (mirrorsIn(leaderEpoch) && replica.role() instanceof Leading leading) {
            leading.mirror().onSourceStart(startOffset);
        }
    }

    /// Whether this replica leads in `leaderEpoch`, and takes batches from a link's source.
    public boolean mirrorsIn(int leaderEpoch) {
        return replica.role() instanceof Leading
                && replica.assignment().leaderEpoch() == leaderEpoch
                && replica.assignment().isMirror();
    }

    private MirrorResult asMirror(int leaderEpoch, Function<MirrorLeading, MirrorResult> change) {
        return mirrorsIn(leaderEpoch) && replica.role() instanceof Leading leading
                ? change.apply(leading.mirror())
                : new MirrorResult.NotMirroring();
    }

    // ---- Loading a backup ----

    /// Whether this replica is the elected leader, and must load its backup. It leads in the next leader epoch,
    /// and then aborts the loaded transactions that are open.
    public boolean isLoading() {
        return replica.remote().mustLoad() && waitsToLead(replica.assignment().leaderEpoch());
    }

    /// Appends batches from a backup in the same way as [#appendMirrored]. They become durable in the background.
    /// A last call after that, without batches, makes sure that the log starts where the backup does.
    public MirrorResult appendLoaded(ByteBuffer batches, long endOffset, int leaderEpoch) {
        if (!isLoading() || !waitsToLead(leaderEpoch)) return new MirrorResult.NotMirroring();
        try {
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

    /// Whether this replica leads, and all others are in sync and have stored `offset` as their log start offset.
    public boolean allReplicasStartAt(long offset) {
        return replica.role() instanceof Leading leading && leading.allFollowersStartAt(offset);
    }

    // ---- Following ----

    /// Applies the leader's response to a fetch. Blocks on the disk in the rare case that the log must be
    /// truncated.
    public void onFetched(FetchResult fetched) {
        if (replica.role() instanceof Following following) following.onFetched(fetched);
    }

    // ---- Deletion and compaction ----

    /// DeleteRecords: advances the log start offset to `offset`, where -1 means the high watermark.
    public DeleteRecordsResult deleteRecordsBefore(long offset) {
        if (!(replica.role() instanceof Leading)) return new DeleteRecordsResult.NotLeader();
        if (replica.assignment().isMirror()) return new DeleteRecordsResult.ReadOnly();
        long highWatermark = replica.highWatermark();
        long target = offset == -1 ? highWatermark : offset;
        if (target < 0 || target > highWatermark) return new DeleteRecordsResult.OutOfRange(highWatermark);
        if (view().tiered() || isTieringInDoubt()) return new DeleteRecordsResult.Tiered(target);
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

    /// Applies retention, and returns the bytes freed. It waits for the first assignment, which tells whether the
    /// partition is a mirror.
    public long deleteOldSegments() {
        return deleteOldSegments(Long.MAX_VALUE);
    }

    /// The same, but keeps all records from `keptOffset` on.
    public long deleteOldSegments(long keptOffset) {
        if (replica.isClosed() || replica.assignment().equals(Assignment.NONE) || isTieringInDoubt()) return 0;
        replica.adoptRemoteStart();
        long limitOffset = Math.min(replica.expirableEndOffset(), keptOffset);
        long freed = replica.log.retention().deleteOldSegments(limitOffset, replica.wallClock.retentionNowMs());
        replica.publish();
        return freed;
    }

    /// Deletes the local segments below `endOffset` that are in the object store, and returns the bytes freed.
    public long dropUploaded(long endOffset) {
        RemotePart remote = replica.remote();
        if (replica.isClosed() || !remote.isServed()) return 0;
        replica.deleteBelow(Math.min(Math.min(endOffset, remote.endOffset()), replica.deletableEndOffset()));
        return deleteOldSegments(replica.log.view().startOffset());
    }

    /// See [PartitionLog#roll].
    public void roll() {
        if (replica.isClosed()) return;
        replica.log.roll();
        replica.publish();
    }

    /// How far [#deleteOldSegments()] would delete now.
    public RetentionReach retentionReach() {
        long nowMs = replica.wallClock.retentionNowMs();
        return replica.isClosed()
                ? new RetentionReach(0, 0, nowMs, -1)
                : replica.log.retention().reach(replica.highWatermark(), nowMs);
    }

    /// See [PartitionLog#forgetIdleProducers].
    public void forgetProducersIdleFor(long idleMs) {
        if (!replica.isClosed()) replica.log.forgetIdleProducers(replica.wallClock.retentionNowMs() - idleMs);
    }

    public ReplicaCompaction compaction() {
        return compaction;
    }

    // ---- Repair ----

    /// See [DamageRepair#enable]. Any thread.
    public void repairWith(Runnable listener) {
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

    /// The caller fills the repair on a background thread, and passes it to [#completeRepair] in any case.
    public Optional<SegmentRepair> prepareRepair(DamagedRange range) {
        return replica.isClosed() ? Optional.empty() : replica.log.repair().prepare(range);
    }

    /// Returns whether the segment was replaced.
    public boolean completeRepair(SegmentRepair repair) {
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
    public void onRepairsTried(List<DamagedRange> lost, long deletedOffset) {
        if (replica.isClosed()) return;
        replica.log.repair().onNoIntactCopy(lost);
        replica.deleteBelow(Math.min(deletedOffset, replica.highWatermark()));
        replica.publish();
        replica.notifyListeners();
    }

    // ---- Closing ----

    /// Ends the current role and closes the log. Waiting appends fail as not leader.
    public void close() {
        if (stop()) replica.log.close();
    }

    /// Like [#close()], and deletes the files.
    public void delete() {
        if (stop()) replica.log.delete();
    }

    /// Returns false if the partition is already closed.
    private boolean stop() {
        if (replica.isClosed()) return false;
        leaveRole();
        replica.become(new ReplicaRole.Closed());
        replica.publish();
        replica.notifyListeners();
        replica.listeners().clear();
        replica.subscribers().clear();
        replica.endListeners().clear();
        return true;
    }
}
