package io.chronik.replication;

import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.cleaner.PurgeLimit;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.read.LogView;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.replication.append.AppendReply;
import io.chronik.replication.append.CoordinatorAppendResult;
import io.chronik.replication.append.DoubtedTransactions;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.fetch.FollowerPosition;
import io.chronik.replication.isr.IsrProposal;
import io.chronik.replication.isr.IsrProposalResult;
import io.chronik.replication.isr.UncleanStart;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader role of a replica for one leader epoch. It appends, tracks the followers' progress, advances the high
/// watermark, acknowledges producers, and proposes ISR changes. All methods run on the partition's lane.
///
/// ## Invariants
///
/// - [PendingAcks] checks each acknowledgement: `acks=1` against the leader's durable end offset, and `acks=all`
///   against the published high watermark. [ReplicaProgress] computes that from durable offsets only.
/// - A duplicate is not acknowledged earlier than its original would be.
/// - Every waiting append gets exactly one outcome: committed, timed out, too few replicas, or, when this role
///   ends, not leader. No waiting append or follower progress carries over into another epoch.
/// - A follower's fetch offset is recorded only if its leader epoch is current and its log has not diverged.
///   Followers may copy records that are not durable on the leader yet.
/// - A new leader's high watermark can be lower than what its predecessor acknowledged. [#servesLatest()] is false
///   until it has reached the end offset that the log had at the election.
///
/// None of this state is stored. After a crash the replica gets a new leader epoch, and the high watermark is
/// rebuilt from its checkpoint and the followers' fetches.
final class Leading implements ReplicaRole {
    private static final int MISSED_MARKER_TIMEOUT_MS = 15_000;

    private static final Logger LOG = LoggerFactory.getLogger(Leading.class);
    private static final int EXPIRY_CHECK_MS = 500;

    /// A timer keeps a deleted replica in memory, and clients choose their timeouts.
    private static final int MAX_TIMER_MS = 60_000;

    /// Even a request with a timeout of 0 waits this long, so that it can learn that its records are durable.
    private static final int MIN_WAIT_MS = 1_000;

    private final ReplicaState replica;
    private final long maxLagMs;
    private final ReplicaProgress progress;
    private final IsrProposer proposer;
    private final MirrorLeading mirror;
    private final PendingAcks leaderAcks;
    private final PendingAcks allAcks;
    private final Optional<UncleanStart> uncleanStart;
    private final DoubtedTransactions doubted;

    /// The log end offset when this epoch started, or after the markers of inherited transactions.
    private long electedEnd;

    private int minInSyncReplicas;

    Leading(ReplicaState replica, int minInSyncReplicas, long maxLagMs) {
        Assignment assignment = replica.assignment();
        this.replica = replica;
        this.minInSyncReplicas = minInSyncReplicas;
        this.maxLagMs = maxLagMs;
        this.electedEnd = replica.log.view().endOffset();
        this.uncleanStart = assignment.uncleanEpoch() == assignment.leaderEpoch()
                ? Optional.of(new UncleanStart(replica.wallClock.nowMs(), replica.highWatermark(), electedEnd))
                : Optional.empty();
        this.doubted = new DoubtedTransactions(assignment.uncleanEpoch(), replica.log.view());
        this.progress = new ReplicaProgress(
                replica.self, assignment.isr(), required(), replica.highWatermark(), replica.lane.nowMs());
        progress.assign(assignment.replicas(), assignment.isr(), assignment.partitionEpoch());
        progress.setHasElr(assignment.hasElr());
        this.leaderAcks = new PendingAcks(() -> replica.log.view().durableEndOffset());
        this.allAcks = new PendingAcks(() -> replica.view().highWatermark());
        this.proposer = new IsrProposer(progress, replica.peers::isFenced);
        this.mirror = new MirrorLeading(replica, this);
    }

    Optional<UncleanStart> uncleanStart() {
        return uncleanStart;
    }

    MirrorLeading mirror() {
        return mirror;
    }

    /// Replicas that are still being added do not count, or raising the replication factor would reject producers
    /// until the copies are complete.
    private int required() {
        Assignment assignment = replica.assignment();
        return Math.min(minInSyncReplicas, assignment.replicas().size() - assignment.addingCount());
    }

    void begin() {
        Assignment assignment = replica.assignment();
        if (uncleanStart.isPresent()) logUncleanElection();
        mirror.abortOpenTransactionsIfPromoted();
        advanceSelf();
        replica.syncIfNeeded();
        if (assignment.hasElr()) proposeIsr();
    }

    /// The leader does not know how much was lost. Each former ISR member logs that when it returns.
    private void logUncleanElection() {
        LOG.atError()
                .addKeyValue("partition", replica.id)
                .addKeyValue("leaderEpoch", replica.assignment().leaderEpoch())
                .addKeyValue("fromOffset", replica.log.view().endOffset())
                .addKeyValue("highWatermark", replica.highWatermark())
                .log(
                        "unclean election: this replica became leader from outside the ISR, and committed records from this offset on are lost");
    }

    /// Their producers retry.
    void failWaitingAppends() {
        AppendOutcome notLeader = new AppendOutcome.NotLeader();
        leaderAcks.failAll(notLeader);
        allAcks.failAll(notLeader);
    }

    boolean servesLatest() {
        return progress.highWatermark() >= electedEnd;
    }

    /// These transactions were open in a backup, at a mirror's source or in the trash. Until their markers are
    /// committed, the last stable offset hides committed records.
    void onInheritedTransactionsEnded() {
        electedEnd = replica.log.view().endOffset();
    }

    // ---- Appending ----

    void append(MemoryRecords records, Acks acks, int timeoutMs, AppendReply reply) {
        if (replica.assignment().isMirror()) rejectAsReadOnly(reply);
        else if (doubted.areContinuedBy(records, replica.log.view())) rejectAsDoubted(reply);
        else if (lacksReplicas(acks)) {
            // Before the reply, after which the caller may reuse the buffer.
            replica.log.onRetriableRejection(records);
            rejectForTooFewReplicas(reply);
        } else append(() -> appendToLog(records, Origin.CLIENT), acks, timeoutMs, reply);
    }

    void appendOwn(MemoryRecords records, int timeoutMs, AppendReply reply) {
        if (lacksReplicas(Acks.ALL)) rejectForTooFewReplicas(reply);
        else append(() -> appendToLog(records, Origin.COORDINATOR), Acks.ALL, timeoutMs, reply);
    }

    void appendMarker(EndMarker marker, int transactionVersion, int timeoutMs, AppendReply reply) {
        if (replica.assignment().isMirror()) onMarkerForMirror(marker, reply);
        else if (lacksReplicas(Acks.ALL)) rejectForTooFewReplicas(reply);
        else append(() -> appendToLog(marker, transactionVersion), Acks.ALL, timeoutMs, reply);
    }

    void appendMissedMarker(EndMarker marker, int transactionVersion, AppendReply reply) {
        Supplier<AppendResult> write = () -> {
            AppendResult result = appendToLog(marker, transactionVersion);
            if (result instanceof AppendResult.Appended) onInheritedTransactionsEnded();
            return result;
        };
        append(write, Acks.LEADER, MISSED_MARKER_TIMEOUT_MS, reply);
    }

    /// A local transaction can include a mirror, but has written nothing to it. Its marker is acknowledged without a
    /// write, or the transaction could never end.
    private void onMarkerForMirror(EndMarker marker, AppendReply reply) {
        LogView log = replica.log.view();
        if (MirroredProducerIds.contains(marker.producerId())) rejectAsReadOnly(reply);
        else reply.on(new AppendOutcome.Committed(log.endOffset(), -1, log.startOffset()));
    }

    private void rejectAsReadOnly(AppendReply reply) {
        String link = replica.assignment().link();
        String message = "Topic " + replica.id.topic() + " is a read-only mirror of link " + link
                + ". To write to it, run `chronik link promote " + link + "`.";
        reply.on(new AppendOutcome.Rejected(
                Errors.POLICY_VIOLATION, message, List.of(), replica.log.view().startOffset()));
    }

    /// Clients abort after this error, and their marker ends the doubted transaction too.
    private void rejectAsDoubted(AppendReply reply) {
        String message = "An unclean election may have lost records or the marker of this producer's open transaction."
                + " Abort this transaction and repeat it.";
        reply.on(new AppendOutcome.Rejected(
                Errors.UNKNOWN_PRODUCER_ID,
                message,
                List.of(),
                replica.log.view().startOffset()));
    }

    private boolean lacksReplicas(Acks acks) {
        return acks == Acks.ALL && !progress.hasEnoughInSync();
    }

    private void rejectForTooFewReplicas(AppendReply reply) {
        reply.on(new AppendOutcome.NotEnoughReplicas(progress.isr().size(), progress.minInSync()));
    }

    private void append(Supplier<AppendResult> write, Acks acks, int timeoutMs, AppendReply reply) {
        try {
            onAppended(write.get(), acks, timeoutMs, reply);
        } catch (LogFailure failure) {
            reply.on(new AppendOutcome.StorageFailed(String.valueOf(failure.getMessage()), failure.diskFull()));
        }
    }

    private AppendResult appendToLog(MemoryRecords records, Origin origin) {
        try {
            return replica.log.appendAsLeader(
                    records, replica.assignment().leaderEpoch(), origin, replica.wallClock.nowMs());
        } catch (LogFailure failure) {
            if (origin == Origin.CLIENT) replica.log.onRetriableRejection(records);
            throw failure;
        }
    }

    private AppendResult appendToLog(EndMarker marker, int transactionVersion) {
        return replica.log.appendMarker(
                marker, transactionVersion, replica.assignment().leaderEpoch(), replica.wallClock.nowMs());
    }

    private void onAppended(AppendResult result, Acks acks, int timeoutMs, AppendReply reply) {
        long logStart = replica.view().startOffset();
        switch (result) {
            case AppendResult.Rejected(var error, var message, var recordErrors) ->
                reply.on(new AppendOutcome.Rejected(error, message, recordErrors, logStart));
            case AppendResult.Appended appended -> {
                var outcome = new AppendOutcome.Committed(appended.baseOffset(), appended.logAppendTimeMs(), logStart);
                acknowledge(appended.endOffset(), acks, timeoutMs, outcome, reply);
            }
            case AppendResult.Duplicate duplicate -> {
                // The original may not be durable yet, and a duplicate must not be acknowledged before it.
                var outcome =
                        new AppendOutcome.Committed(duplicate.baseOffset(), duplicate.logAppendTimeMs(), logStart);
                acknowledge(duplicate.endOffset(), acks, timeoutMs, outcome, reply);
            }
        }
    }

    private void acknowledge(
            long endOffset, Acks acks, int timeoutMs, AppendOutcome.Committed outcome, AppendReply reply) {
        int waitMs = Math.max(MIN_WAIT_MS, timeoutMs);
        long nowMs = replica.lane.nowMs();
        long deadlineMs = nowMs + waitMs;
        switch (acks) {
            case NONE -> {}
            case LEADER -> leaderAcks.add(endOffset, deadlineMs, outcome, reply);
            case ALL -> allAcks.add(endOffset, deadlineMs, outcome, reply);
        }
        if (acks != Acks.NONE) replica.expireAt(Math.min(deadlineMs, nowMs + MAX_TIMER_MS));
        afterAppend();
        if (acks == Acks.NONE) reply.on(outcome);
    }

    void afterAppend() {
        advanceSelf(); // Without fsync, written records are durable immediately.
        replica.publish();
        replica.requestSync();
        replica.notifyEndListeners();
    }

    CoordinatorAppendResult appendAsCoordinator(MemoryRecords records) {
        return appendAsCoordinator(() -> appendToLog(records, Origin.COORDINATOR));
    }

    CoordinatorAppendResult appendMarkerAsCoordinator(EndMarker marker, int transactionVersion) {
        return appendAsCoordinator(() -> appendToLog(marker, transactionVersion));
    }

    private CoordinatorAppendResult appendAsCoordinator(Supplier<AppendResult> write) {
        if (!progress.hasEnoughInSync()) return new CoordinatorAppendResult.Failed(Errors.NOT_ENOUGH_REPLICAS, "");
        try {
            return switch (write.get()) {
                case AppendResult.Appended appended -> {
                    afterAppend();
                    yield new CoordinatorAppendResult.Appended(appended.endOffset());
                }
                case AppendResult.Duplicate duplicate -> new CoordinatorAppendResult.Appended(duplicate.endOffset());
                case AppendResult.Rejected rejected ->
                    new CoordinatorAppendResult.Failed(rejected.error(), rejected.message());
            };
        } catch (LogFailure failure) {
            return new CoordinatorAppendResult.Failed(Errors.KAFKA_STORAGE_ERROR, String.valueOf(failure.getMessage()));
        }
    }

    // ---- Committing ----

    /// Applies the leader's own durable end offset.
    void advanceSelf() {
        long durableEnd = replica.log.view().durableEndOffset();
        boolean moved = progress.advanceSelf(durableEnd);
        leaderAcks.completeUpTo(durableEnd);
        if (moved) onProgress();
        else allAcks.completeUpTo(replica.highWatermark());
    }

    /// The high watermark has advanced. Publishes it first, then completes appends and notifies listeners.
    private void onProgress() {
        progress.checkCommittedBy(replica.assignment());
        replica.commit(progress.highWatermark());
        allAcks.completeUpTo(replica.highWatermark());
        mirror.onCommitted();
        replica.notifyListeners();
    }

    boolean isBelowMinInSync() {
        return progress.isr().size() < progress.minInSync();
    }

    void setMinInSync(int changed) {
        minInSyncReplicas = changed;
        if (progress.setMinInSync(required())) onProgress();
        advanceSelf();
        if (replica.assignment().hasElr()) proposeIsr();
    }

    /// The ISR or the replicas have changed within this leader epoch.
    void onAssigned() {
        Assignment assignment = replica.assignment();
        proposer.onAssigned();
        progress.assign(assignment.replicas(), assignment.isr(), assignment.partitionEpoch());
        progress.setHasElr(assignment.hasElr());
        if (progress.commit(assignment.isr(), assignment.partitionEpoch())) onProgress();
        if (progress.minInSync() != required() && progress.setMinInSync(required())) onProgress();
        if (!progress.hasEnoughInSync()) allAcks.failAll(tooFewInSync());
        proposeIsr();
    }

    private AppendOutcome tooFewInSync() {
        return new AppendOutcome.NotEnoughReplicasAfterAppend(progress.isr().size(), progress.minInSync());
    }

    /// Fails the appends whose timeout has passed.
    void expire() {
        long nowMs = replica.lane.nowMs();
        leaderAcks.expire(nowMs, new AppendOutcome.TimedOut());
        allAcks.expire(nowMs, progress.hasEnoughInSync() ? new AppendOutcome.TimedOut() : tooFewInSync());
        // Check at a fixed interval, so that an append with a very long timeout does not delay the others' expiry.
        if (!leaderAcks.isEmpty() || !allAcks.isEmpty()) replica.expireAt(nowMs + EXPIRY_CHECK_MS);
    }

    // ---- Followers ----

    FollowerCheck onFollowerFetch(FollowerPosition position) {
        Optional<FollowerCheck> other = check(position, replica.view());
        if (other.isPresent()) return other.get();
        progress.onStartReported(position.replica(), position.nodeEpoch(), position.logStartOffset());
        boolean moved = progress.advance(
                position.replica(),
                position.nodeEpoch(),
                position.fetchOffset(),
                replica.log.view().endOffset(),
                replica.lane.nowMs());
        long lowest = lowWatermark();
        progress.keepsFrom(position.replica(), position.logStartOffset());
        if (position.settledOffset() != FetchPoint.NO_REPORT)
            progress.onSettled(position.replica(), position.settledOffset());
        confirmStart();
        if (moved) onProgress();
        else if (lowWatermark() > lowest) replica.notifyListeners();
        if (!replica.assignment().isr().contains(position.replica())
                || replica.assignment().hasElr()) proposeIsr();
        return new FollowerCheck.Serve(replica.view());
    }

    private void confirmStart() {
        LogStart start = replica.log.start();
        long offset = Math.min(start.offset(), progress.deletedByFollowerOffset());
        if (offset <= start.confirmedOffset()) return;
        replica.deleteBelow(offset);
        replica.publish();
    }

    /// Validates a follower's fetch. Empty if it is valid, in which case its position is recorded.
    private Optional<FollowerCheck> check(FollowerPosition position, PartitionView view) {
        Assignment assignment = replica.assignment();
        if (position.leaderEpoch() < assignment.leaderEpoch()) return rejected(Errors.FENCED_LEADER_EPOCH);
        if (position.leaderEpoch() > assignment.leaderEpoch()) return rejected(Errors.UNKNOWN_LEADER_EPOCH);
        int follower = position.replica();
        if (follower == replica.self || !assignment.replicas().contains(follower)) {
            return rejected(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        if (progress.isStale(follower, position.nodeEpoch())) return rejected(Errors.STALE_BROKER_EPOCH);
        LogView log = view.log();
        long sharedEndOffset = log.endOffset();
        if (position.lastFetchedEpoch() >= 0) {
            EpochEnd end = log.endOf(position.lastFetchedEpoch());
            if (position.fetchOffset() == FetchPoint.NO_OFFSET) sharedEndOffset = end.endOffset();
            if (end.equals(EpochEnd.UNDEFINED)) return rejected(Errors.UNKNOWN_LEADER_EPOCH);
            if (end.epoch() != position.lastFetchedEpoch() || end.endOffset() < position.fetchOffset()) {
                return Optional.of(new FollowerCheck.Diverged(end, view));
            }
        }
        boolean inside = position.fetchOffset() >= log.startOffset() && position.fetchOffset() <= log.endOffset();
        boolean skipsRecords = assignment.followersAdoptProducers()
                && (position.fetchOffset() < log.startOffset() || mayDivergeBelowStart(position, view));
        if (inside && !skipsRecords) return Optional.empty();
        LogHistory history = new LogHistory(
                LeaderEpochHistory.EMPTY,
                log.compactionLevel(),
                skipsRecords ? Optional.of(replica.log.tiering().producersAtStart()) : Optional.empty());
        return Optional.of(new FollowerCheck.OutOfRange(view.localStart(), sharedEndOffset, history));
    }

    /// Whether the follower's log ends at the local start, in an epoch that this log can no longer confirm. Its last
    /// batches may never have been committed, and as a leader it would acknowledge their retries without writing
    /// them.
    private static boolean mayDivergeBelowStart(FollowerPosition position, PartitionView view) {
        int epoch = position.lastFetchedEpoch();
        if (epoch < 0 || position.fetchOffset() != view.log().startOffset()) return false;
        if (position.fetchOffset() == view.remote().endOffset()
                && epoch == view.remote().lastEpoch()) return false;
        return view.log().epochs().starts().stream().noneMatch(start -> start.epoch() == epoch);
    }

    private static Optional<FollowerCheck> rejected(Errors error) {
        return Optional.of(new FollowerCheck.Rejected(error));
    }

    List<Integer> maximalIsr() {
        return progress.maximalIsr();
    }

    /// A follower may be about to adopt the higher start offset that this log had before.
    void forgetFollowerStarts() {
        progress.forgetStarts();
    }

    boolean allFollowersStartAt(long offset) {
        return replica.assignment().replicas().stream()
                .allMatch(node -> node == replica.self || progress.startsAt(node, offset));
    }

    /// `settledOffset` is the leader's own.
    PurgeLimit purgeLimit(long settledOffset) {
        List<Integer> replicas = replica.assignment().replicas();
        return new PurgeLimit(
                Math.min(settledOffset, progress.settledOffset(replicas)),
                progress.fetchedOffset(replicas, maxLagMs, replica.lane.nowMs()),
                0);
    }

    long lowWatermark() {
        return progress.lowWatermark(replica.log.view().startOffset());
    }

    LongConsumer onFollowerIdle(int follower) {
        return progress.beginIdle(follower).andThen(_ -> replica.notifyObserver());
    }

    void checkIsr() {
        proposeIsr();
        if (!progress.isIdle()) replica.notifyObserver();
    }

    void proposeIsr() {
        proposer.next(replica.assignment(), maxLagMs, replica.lane.nowMs()).ifPresent(proposal -> {
            // The proposal is compared with the ISR in the view.
            if (!replica.view().assignment().equals(replica.assignment())) replica.publish();
            replica.peers.proposeIsr(replica.partition, proposal);
        });
    }

    void onIsrAnswer(IsrProposal proposal, IsrProposalResult result) {
        if (proposer.onResult(proposal.proposalId(), result, replica.lane.nowMs())) onProgress();
    }
}
