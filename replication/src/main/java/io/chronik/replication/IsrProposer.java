package io.chronik.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The in-sync set that a leader has asked the controller for: one at a time, and not again at once when nothing came
/// of it. Pure, owned by the partition's lane.
final class IsrProposer {
    private static final long ASK_AGAIN_MS = 500;

    private final ReplicaProgress progress;

    /// Proposed, and not answered.
    private Optional<IsrProposal> asked = Optional.empty();

    /// A proposal was committed in this partition epoch, which has not come yet.
    private int awaitedPartitionEpoch;

    private long lastProposalId;

    /// After an answer that committed nothing: what led to it may go on for a while.
    private long askAgainAtMs = Long.MIN_VALUE;

    IsrProposer(ReplicaProgress progress) {
        this.progress = progress;
    }

    /// The metadata has news of the partition: what was refused before may be taken now.
    void onAssigned() {
        askAgainAtMs = Long.MIN_VALUE;
    }

    /// What to ask for now, when the in-sync set should be another one and nothing is under way.
    Optional<IsrProposal> next(Assignment assignment, long maxLagMs, long nowMs) {
        if (asked.isPresent() || assignment.partitionEpoch() < awaitedPartitionEpoch) return Optional.empty();
        if (nowMs < askAgainAtMs) return Optional.empty();
        List<Integer> desired = progress.desiredIsr(maxLagMs, nowMs);
        List<Integer> wanted =
                desired.stream().filter(assignment.replicas()::contains).toList();
        if (wanted.equals(assignment.isr().stream().sorted().toList())) return Optional.empty();
        List<IsrProposal.Member> members = new ArrayList<>();
        for (int replica : wanted) members.add(new IsrProposal.Member(replica, progress.nodeEpoch(replica)));
        IsrProposal proposal =
                new IsrProposal(++lastProposalId, assignment.leaderEpoch(), assignment.partitionEpoch(), members);
        progress.propose(proposal);
        asked = Optional.of(proposal);
        return asked;
    }

    /// Returns whether the high watermark moved.
    boolean onAnswer(long proposalId, IsrProposalResult answer, long nowMs) {
        if (asked.isEmpty() || asked.get().proposalId() != proposalId) return false;
        asked = Optional.empty();
        if (!(answer instanceof IsrProposalResult.Committed)) askAgainAtMs = nowMs + ASK_AGAIN_MS;
        return switch (answer) {
            case IsrProposalResult.Committed(int partitionEpoch) -> {
                awaitedPartitionEpoch = partitionEpoch;
                yield false;
            }
            case IsrProposalResult.Rejected refused -> progress.refuse(proposalId);
            case IsrProposalResult.Unknown unknown -> false;
        };
    }
}
