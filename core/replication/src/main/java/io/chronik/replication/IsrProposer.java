package io.chronik.replication;

import io.chronik.replication.isr.IsrProposal;
import io.chronik.replication.isr.IsrProposalResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides when a leader proposes an ISR change: one proposal at a time, with a backoff after an unsuccessful one.
/// It does no I/O and is owned by the partition's lane.
final class IsrProposer {
    private static final long BACKOFF_MS = 500;

    private final ReplicaProgress progress;

    /// A fenced node can go on fetching. A proposal that adds it would be rejected with all its other changes.
    private final Predicate<IsrProposal.Member> isFenced;

    /// The proposal whose outcome is not known yet.
    private Optional<IsrProposal> inFlight = Optional.empty();

    /// The partition epoch in which the last proposal was committed. No new proposal is made until it has arrived.
    private int awaitedPartitionEpoch;

    private long lastProposalId;

    /// The end of the backoff. The cause of an unsuccessful proposal often persists for a while.
    private long retryAtMs = Long.MIN_VALUE;

    IsrProposer(ReplicaProgress progress, Predicate<IsrProposal.Member> isFenced) {
        this.progress = progress;
        this.isFenced = isFenced;
    }

    /// The metadata has changed, so a proposal that was rejected may now succeed.
    void onAssigned() {
        retryAtMs = Long.MIN_VALUE;
    }

    /// The next proposal, if the ISR should change and no proposal is in flight.
    Optional<IsrProposal> next(Assignment assignment, long maxLagMs, long nowMs) {
        if (inFlight.isPresent() || assignment.partitionEpoch() < awaitedPartitionEpoch) return Optional.empty();
        if (nowMs < retryAtMs) return Optional.empty();
        List<Integer> wanted = new ArrayList<>(progress.desiredIsr(maxLagMs, nowMs));
        wanted.retainAll(assignment.replicas());
        wanted.removeIf(replica -> !assignment.isr().contains(replica) && isFenced.test(member(replica)));
        // Proposing the same ISR drops the eligible leader replicas, which hold the high watermark back.
        boolean dropsElr = assignment.hasElr() && progress.hasEnoughInSync();
        if (!dropsElr && wanted.size() == assignment.isr().size() && wanted.containsAll(assignment.isr()))
            return Optional.empty();
        List<IsrProposal.Member> members = wanted.stream().map(this::member).toList();
        IsrProposal proposal =
                new IsrProposal(++lastProposalId, assignment.leaderEpoch(), assignment.partitionEpoch(), members);
        progress.propose(proposal);
        inFlight = Optional.of(proposal);
        return inFlight;
    }

    private IsrProposal.Member member(int replica) {
        return new IsrProposal.Member(replica, progress.nodeEpoch(replica));
    }

    /// Returns whether the high watermark moved.
    boolean onResult(long proposalId, IsrProposalResult result, long nowMs) {
        if (inFlight.isEmpty() || inFlight.get().proposalId() != proposalId) return false;
        inFlight = Optional.empty();
        if (!(result instanceof IsrProposalResult.Committed)) retryAtMs = nowMs + BACKOFF_MS;
        return switch (result) {
            case IsrProposalResult.Committed(int partitionEpoch) -> {
                awaitedPartitionEpoch = partitionEpoch;
                yield false;
            }
            case IsrProposalResult.Rejected rejected -> progress.reject(proposalId);
            case IsrProposalResult.Unknown unknown -> false;
        };
    }
}
