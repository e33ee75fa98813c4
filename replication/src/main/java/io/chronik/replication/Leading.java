package io.chronik.replication;

import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.read.LogView;
import io.chronik.replication.Partition.CoordinatorAppendResult;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A leader in one leader epoch: it appends, learns from its followers how far they are, moves the high watermark, and
/// acknowledges. When the in-sync set should be another one it asks the controller. On the partition's lane.
final class Leading implements ReplicaRole {
    private static final Logger LOG = LoggerFactory.getLogger(Leading.class);
    private static final int EXPIRY_CHECK_MS = 500;

    /// A client that gives no time still waits for the disk, and learns that its records are there.
    private static final int MIN_WAIT_MS = 1_000;

    private final ReplicaState replica;
    private final long maxLagMs;
    private final ReplicaProgress progress;
    private final IsrProposer proposedIsr;
    private final PendingAcks leaderAcks = new PendingAcks();
    private final PendingAcks allAcks = new PendingAcks();

    /// Where the log ended when this epoch began.
    private final long electedEnd;

    Leading(ReplicaState replica, int minInSyncReplicas, long maxLagMs) {
        Assignment assignment = replica.assignment();
        this.replica = replica;
        this.maxLagMs = maxLagMs;
        this.electedEnd = replica.log.view().endOffset();
        this.progress = new ReplicaProgress(
                replica.self,
                assignment.isr(),
                required(minInSyncReplicas),
                replica.highWatermark(),
                electedEnd,
                replica.lane.nowMs());
        progress.assign(assignment.replicas(), assignment.isr(), assignment.partitionEpoch());
        this.proposedIsr = new IsrProposer(progress);
    }

    private int required(int minInSyncReplicas) {
        return Math.min(minInSyncReplicas, replica.assignment().replicas().size());
    }

    void begin() {
        Assignment assignment = replica.assignment();
        if (assignment.uncleanEpoch() == assignment.leaderEpoch()) tellUnclean();
        advanceSelf();
        replica.syncTheRest();
    }

    /// How far the others were is not known here: each tells it when it comes back.
    private void tellUnclean() {
        LOG.atError()
                .addKeyValue("partition", replica.id)
                .addKeyValue("leaderEpoch", replica.assignment().leaderEpoch())
                .addKeyValue("fromOffset", replica.log.view().endOffset())
                .addKeyValue("highWatermark", replica.highWatermark())
                .log("leads without having been in sync: what was committed from this offset on is lost");
    }

    /// Nobody is acknowledged by it any more.
    void end() {
        AppendOutcome notLeader = new AppendOutcome.NotLeader();
        leaderAcks.failAll(notLeader);
        allAcks.failAll(notLeader);
    }

    boolean servesLatest() {
        return progress.highWatermark() >= electedEnd;
    }

    // ---- Appending ----

    void append(MemoryRecords records, Acks acks, int timeoutMs, AppendReply reply) {
        if (lacksReplicas(acks)) {
            // Before the answer: whoever has it may use the buffer again.
            replica.log.onRetriableRejection(records);
            refuse(reply);
        } else append(() -> appendToLog(records, Origin.CLIENT), acks, timeoutMs, reply);
    }

    void appendMarker(EndMarker marker, int transactionVersion, int timeoutMs, AppendReply reply) {
        if (lacksReplicas(Acks.ALL)) refuse(reply);
        else append(() -> appendToLog(marker, transactionVersion), Acks.ALL, timeoutMs, reply);
    }

    private boolean lacksReplicas(Acks acks) {
        return acks == Acks.ALL && !progress.hasEnoughInSync();
    }

    private void refuse(AppendReply reply) {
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
        long logStart = replica.log.view().startOffset();
        switch (result) {
            case AppendResult.Rejected(var error, var message, var recordErrors) ->
                reply.on(new AppendOutcome.Rejected(error, message, recordErrors, logStart));
            case AppendResult.Appended appended -> {
                var outcome = new AppendOutcome.Committed(appended.baseOffset(), appended.logAppendTimeMs(), logStart);
                acknowledge(appended.endOffset(), acks, timeoutMs, outcome, reply);
            }
            case AppendResult.Duplicate duplicate -> {
                // The original may still be on its way to the disk: a duplicate is not acknowledged before it.
                var outcome =
                        new AppendOutcome.Committed(duplicate.baseOffset(), duplicate.logAppendTimeMs(), logStart);
                acknowledge(duplicate.endOffset(), acks, timeoutMs, outcome, reply);
            }
        }
    }

    private void acknowledge(
            long endOffset, Acks acks, int timeoutMs, AppendOutcome.Committed outcome, AppendReply reply) {
        int waitMs = Math.max(MIN_WAIT_MS, timeoutMs);
        long deadlineMs = replica.lane.nowMs() + waitMs;
        switch (acks) {
            case NONE -> {}
            case LEADER -> leaderAcks.add(endOffset, deadlineMs, outcome, reply);
            case ALL -> allAcks.add(endOffset, deadlineMs, outcome, reply);
        }
        if (acks != Acks.NONE) replica.expireIn(waitMs);
        afterAppend();
        if (acks == Acks.NONE) reply.on(outcome);
    }

    private void afterAppend() {
        advanceSelf(); // With relaxed durability the written end counts at once.
        replica.publish();
        replica.requestSync();
        replica.tellEndListeners();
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

    /// What is durable here counts.
    void advanceSelf() {
        long durableEnd = replica.log.view().durableEndOffset();
        boolean moved = progress.advanceSelf(durableEnd);
        leaderAcks.completeUpTo(durableEnd);
        if (moved) onProgress();
        else allAcks.completeUpTo(replica.highWatermark());
    }

    /// The high watermark moved: change, publish, then tell.
    private void onProgress() {
        replica.commit(progress.highWatermark());
        allAcks.completeUpTo(replica.highWatermark());
        replica.tellListeners();
    }

    void setMinInSync(int minInSyncReplicas) {
        if (progress.setMinInSync(required(minInSyncReplicas))) onProgress();
        advanceSelf();
    }

    /// The same leader epoch goes on with another in-sync set.
    void onAssigned() {
        Assignment assignment = replica.assignment();
        proposedIsr.onAssigned();
        progress.assign(assignment.replicas(), assignment.isr(), assignment.partitionEpoch());
        if (progress.commit(assignment.isr(), assignment.partitionEpoch())) onProgress();
        if (!progress.hasEnoughInSync()) allAcks.failAll(tooFewInSync());
        proposeIsr();
    }

    private AppendOutcome tooFewInSync() {
        return new AppendOutcome.NotEnoughReplicasAfterAppend(progress.isr().size(), progress.minInSync());
    }

    /// Those who have waited for as long as they wanted are told so.
    void expire() {
        long nowMs = replica.lane.nowMs();
        leaderAcks.expire(nowMs, new AppendOutcome.TimedOut());
        allAcks.expire(nowMs, progress.hasEnoughInSync() ? new AppendOutcome.TimedOut() : tooFewInSync());
        // Clients choose how long they wait: one that waits for weeks must not keep the others.
        if (!leaderAcks.isEmpty() || !allAcks.isEmpty()) replica.expireIn(EXPIRY_CHECK_MS);
    }

    // ---- Followers ----

    FollowerCheck onFollowerFetch(FollowerPosition position) {
        Optional<FollowerCheck> other = check(position, replica.view());
        if (other.isPresent()) return other.get();
        boolean moved = progress.advance(
                position.replica(),
                position.nodeEpoch(),
                position.fetchOffset(),
                replica.log.view().endOffset(),
                replica.lane.nowMs());
        long lowest = lowWatermark();
        progress.keepsFrom(position.replica(), position.logStartOffset());
        if (moved) onProgress();
        else if (lowWatermark() > lowest) replica.tellListeners();
        if (!replica.assignment().isr().contains(position.replica())) proposeIsr();
        return new FollowerCheck.Serve(replica.view());
    }

    /// Empty when the follower is answered from the log at `view`, and then its position counts.
    private Optional<FollowerCheck> check(FollowerPosition position, PartitionView view) {
        Assignment assignment = replica.assignment();
        if (position.leaderEpoch() < assignment.leaderEpoch()) return refused(Errors.FENCED_LEADER_EPOCH);
        if (position.leaderEpoch() > assignment.leaderEpoch()) return refused(Errors.UNKNOWN_LEADER_EPOCH);
        int follower = position.replica();
        if (follower == replica.self || !assignment.replicas().contains(follower)) {
            return refused(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        if (progress.isStale(follower, position.nodeEpoch())) return refused(Errors.STALE_BROKER_EPOCH);
        LogView log = view.log();
        if (position.lastFetchedEpoch() >= 0) {
            EpochEnd end = log.endOf(position.lastFetchedEpoch());
            if (end.equals(EpochEnd.UNDEFINED)) return refused(Errors.UNKNOWN_LEADER_EPOCH);
            if (end.epoch() != position.lastFetchedEpoch() || end.endOffset() < position.fetchOffset()) {
                return Optional.of(new FollowerCheck.Diverged(end, view));
            }
        }
        boolean inside = position.fetchOffset() >= log.startOffset() && position.fetchOffset() <= log.endOffset();
        if (!inside) return Optional.of(new FollowerCheck.OutOfRange(log.startOffset(), log.endOffset()));
        return Optional.empty();
    }

    private static Optional<FollowerCheck> refused(Errors error) {
        return Optional.of(new FollowerCheck.Rejected(error));
    }

    long lowWatermark() {
        return progress.lowWatermark(replica.log.view().startOffset());
    }

    void proposeIsr() {
        proposedIsr
                .next(replica.assignment(), maxLagMs, replica.lane.nowMs())
                .ifPresent(proposal -> replica.peers.proposeIsr(replica.partition, proposal));
    }

    void onIsrAnswer(IsrProposal proposal, IsrProposalResult answer) {
        if (proposedIsr.onAnswer(proposal.proposalId(), answer, replica.lane.nowMs())) onProgress();
    }
}
