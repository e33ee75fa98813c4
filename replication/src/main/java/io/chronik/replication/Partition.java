package io.chronik.replication;

import io.chronik.base.Lane;
import io.chronik.log.PartitionLog;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.sync.DiskSyncer;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// One replica of one partition: the only object that changes its log and its role.
///
/// Every method but [#view()], [#lane()] and [#id()] runs on its lane. It acknowledges an append only when the
/// promised copies are durable: after a sync, a follower's fetch, or news of the in-sync set.
///
/// ```
///   Idle ──assign(leader = self)──▶ Leading        any ──assign(newer leader epoch)──▶ the role of that epoch, anew
///   Idle ──assign(leader = other)─▶ Following      any ──assign(not a replica)───────▶ Idle
/// ```
///
/// What a leader does is in [Leading], what a follower does in [Following]; [ReplicaState] is what both work on.
public final class Partition {
    private final ReplicaState replica;
    private final long maxLagMs;
    private int minInSyncReplicas;

    /// `highWatermark`: what this replica knows to be committed; less than the truth does no harm. A follower that
    /// has not had all of the leader's log for `maxLagMs` (`replica.lag.time.max.ms`) is proposed to leave the
    /// in-sync set.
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
        this.maxLagMs = maxLagMs;
        this.minInSyncReplicas = minInSyncReplicas;
    }

    public TopicIdPartition id() {
        return replica.id;
    }

    public Lane lane() {
        return replica.lane;
    }

    /// The latest published state; any thread.
    public PartitionView view() {
        return replica.view();
    }

    /// `listener` is told of every change from now on, and once of the present state.
    public void addListener(HighWatermarkListener listener) {
        replica.listeners().add(listener);
        listener.onChange(view());
    }

    public void removeListener(HighWatermarkListener listener) {
        replica.listeners().remove(listener);
    }

    /// `listener` is told of every append of this leader from now on.
    public void addEndListener(LogEndListener listener) {
        replica.endListeners().add(listener);
    }

    public void removeEndListener(LogEndListener listener) {
        replica.endListeners().remove(listener);
    }

    // ---- Roles ----

    /// The metadata has changed this partition. Older news than what is known is ignored.
    public void assign(Assignment next) {
        Assignment before = replica.assignment();
        if (replica.isClosed() || next.partitionEpoch() <= before.partitionEpoch()) return;
        replica.assign(next);
        boolean sameRole = next.leaderEpoch() == before.leaderEpoch()
                && next.leader() == before.leader()
                && next.replicas().contains(replica.self) == before.replicas().contains(replica.self);
        if (!sameRole) takeRole(next);
        else if (replica.role() instanceof Leading leading) leading.onAssigned();
        replica.publish();
        replica.tellListeners();
    }

    private void takeRole(Assignment assignment) {
        leaveRole();
        boolean isReplica = assignment.replicas().contains(replica.self);
        if (!isReplica || assignment.leader() == Assignment.NO_LEADER) replica.become(new ReplicaRole.Idle());
        else if (assignment.leader() == replica.self) lead();
        else follow();
    }

    private void leaveRole() {
        switch (replica.role()) {
            case Leading leading -> leading.end();
            case Following following -> following.end();
            case ReplicaRole.Idle idle -> {}
            case ReplicaRole.Closed closed -> {}
        }
    }

    private void lead() {
        replica.log.beginEpoch(replica.assignment().leaderEpoch());
        Leading leading = new Leading(replica, minInSyncReplicas, maxLagMs);
        replica.become(leading);
        leading.begin();
    }

    private void follow() {
        Following following = new Following(replica);
        replica.become(following);
        following.begin();
    }

    /// Applies changed topic settings.
    public void configure(LogSettings settings, int newMinInSyncReplicas) {
        if (replica.isClosed()) return;
        replica.log.configure(settings);
        minInSyncReplicas = newMinInSyncReplicas;
        if (replica.role() instanceof Leading leading) leading.setMinInSync(newMinInSyncReplicas);
        replica.publish();
    }

    // ---- Leading ----

    /// Appends a client's batch and answers `reply` when it is as durable as `acks` asks, has failed, or `timeoutMs`
    /// are over. The buffer of `records` is read before this returns and never after.
    public void append(MemoryRecords records, Acks acks, int timeoutMs, AppendReply reply) {
        if (replica.role() instanceof Leading leading) leading.append(records, acks, timeoutMs, reply);
        else {
            onRetriableRejection(records);
            reply.on(new AppendOutcome.NotLeader());
        }
    }

    /// Records that were refused before they came here: see [PartitionLog#onRetriableRejection]. In every role: this
    /// replica
    /// may lead when the next batch on the same connection comes.
    public void onRetriableRejection(MemoryRecords records) {
        replica.log.onRetriableRejection(records);
    }

    /// Appends a coordinator's batches. Returns the log's end offset (exclusive) after them, at once; the caller
    /// learns of their durability from the high watermark.
    ///
    /// Only in the leader epoch that the coordinator is of. When its node leads again after others, it is
    /// still up for a moment, and does not know what they have written.
    public CoordinatorAppendResult appendAsCoordinator(MemoryRecords records, int leaderEpoch) {
        return replica.role() instanceof Leading leading && replica.assignment().leaderEpoch() == leaderEpoch
                ? leading.appendAsCoordinator(records)
                : new CoordinatorAppendResult.NotLeader();
    }

    /// The same for the end of a transaction: `transactionVersion` is that of the transaction's coordinator.
    public CoordinatorAppendResult appendMarkerAsCoordinator(
            EndMarker marker, int transactionVersion, int leaderEpoch) {
        return replica.role() instanceof Leading leading && replica.assignment().leaderEpoch() == leaderEpoch
                ? leading.appendMarkerAsCoordinator(marker, transactionVersion)
                : new CoordinatorAppendResult.NotLeader();
    }

    /// Appends the end of a transaction, and answers when it is committed.
    public void appendMarker(EndMarker marker, int transactionVersion, int timeoutMs, AppendReply reply) {
        if (replica.role() instanceof Leading leading) {
            leading.appendMarker(marker, transactionVersion, timeoutMs, reply);
        } else reply.on(new AppendOutcome.NotLeader());
    }

    /// The coordinator of the producer's transaction has said that it may write here; it was asked when this
    /// partition was as `asked` shows. False when that does not count any more. See
    /// [PartitionLog#admitTransaction].
    public boolean admitTransaction(long producerId, short producerEpoch, boolean ownEpoch, PartitionView asked) {
        return replica.role() instanceof Leading
                && replica.assignment().leaderEpoch() == asked.leaderEpoch()
                && replica.log.admitTransaction(
                        producerId, producerEpoch, ownEpoch, asked.log().endOffset());
    }

    /// What became of a coordinator's append.
    public sealed interface CoordinatorAppendResult {
        record Appended(long endOffset) implements CoordinatorAppendResult {}

        record NotLeader() implements CoordinatorAppendResult {}

        record Failed(Errors error, String message) implements CoordinatorAppendResult {}
    }

    /// A follower asks for what follows its position, which counts from now on unless it is refused. The records are
    /// read from the view in the answer.
    public FollowerCheck onFollowerFetch(FollowerPosition position) {
        return replica.role() instanceof Leading leading
                ? leading.onFollowerFetch(position)
                : new FollowerCheck.Rejected(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /// Where the log begins on that in-sync replica where it begins first, as far as this leader knows; here, when
    /// it does not lead. Listeners are told when it moves.
    public long lowWatermark() {
        return replica.role() instanceof Leading leading
                ? leading.lowWatermark()
                : replica.log.view().startOffset();
    }

    /// Time has passed: asks for another in-sync set when a follower has been behind for too long, or may join.
    public void checkIsr() {
        if (replica.role() instanceof Leading leading) leading.proposeIsr();
    }

    /// What became of a proposal of this leader epoch; of an earlier one it is ignored.
    public void onIsrProposalResult(IsrProposal proposal, IsrProposalResult answer) {
        if (proposal.leaderEpoch() != replica.assignment().leaderEpoch()) return;
        if (replica.role() instanceof Leading leading) leading.onIsrAnswer(proposal, answer);
    }

    // ---- Following ----

    /// The leader's answer. Blocks on the disk where the log has to be cut, which is rare.
    public void onFetched(FetchResult fetched) {
        if (replica.role() instanceof Following following) following.onFetched(fetched);
    }

    // ---- What goes from the log ----

    /// DeleteRecords: everything below `offset` may go; -1 stands for the high watermark.
    public DeleteRecordsResult deleteRecordsBefore(long offset) {
        if (!(replica.role() instanceof Leading)) return new DeleteRecordsResult.NotLeader();
        long highWatermark = replica.highWatermark();
        long target = offset == -1 ? highWatermark : offset;
        if (target < 0 || target > highWatermark) return new DeleteRecordsResult.OutOfRange(highWatermark);
        try {
            replica.log.advanceStartOffset(target);
            replica.log.deleteOldSegments(highWatermark, replica.wallClock.retentionNowMs());
        } catch (LogFailure failure) {
            return new DeleteRecordsResult.StorageFailed(String.valueOf(failure.getMessage()));
        }
        replica.publish();
        replica.tellListeners(); // Followers wait to hear where the log begins.
        return new DeleteRecordsResult.Deleted(replica.log.view().startOffset());
    }

    /// What became of a DeleteRecords.
    public sealed interface DeleteRecordsResult {
        record Deleted(long lowWatermark) implements DeleteRecordsResult {}

        record OutOfRange(long highWatermark) implements DeleteRecordsResult {}

        record NotLeader() implements DeleteRecordsResult {}

        record StorageFailed(String message) implements DeleteRecordsResult {}
    }

    /// Retention: drops what the settings no longer keep. Returns the bytes freed.
    public long deleteOldSegments() {
        if (replica.isClosed()) return 0;
        long freed = replica.log.deleteOldSegments(replica.highWatermark(), replica.wallClock.retentionNowMs());
        replica.publish();
        return freed;
    }

    /// See [PartitionLog#forgetIdleProducers].
    public void forgetProducersIdleFor(long idleMs) {
        if (!replica.isClosed()) replica.log.forgetIdleProducers(replica.wallClock.retentionNowMs() - idleMs);
    }

    /// Compaction, if one is due: to be run on a background thread and brought back to [#completeCompaction].
    public Optional<Compaction> prepareCompaction() {
        return replica.isClosed()
                ? Optional.empty()
                : replica.log.prepareCompaction(replica.highWatermark(), replica.wallClock.retentionNowMs());
    }

    /// Takes what a compaction has made. Returns the bytes saved.
    public long completeCompaction(Compaction compaction) {
        if (replica.isClosed()) return 0;
        long savedBytes = replica.log.completeCompaction(compaction);
        replica.publish();
        return savedBytes;
    }

    // ---- The end ----

    /// Stops leading and closes the log. What still waits is told that this node does not lead.
    public void close() {
        if (stop()) replica.log.close();
    }

    /// As [#close()], and deletes the files.
    public void delete() {
        if (stop()) replica.log.delete();
    }

    /// False when it has stopped before.
    private boolean stop() {
        if (replica.isClosed()) return false;
        leaveRole();
        replica.become(new ReplicaRole.Closed());
        replica.publish();
        replica.tellListeners();
        replica.listeners().clear();
        replica.endListeners().clear();
        return true;
    }
}
