package io.chronik.replication.isr;

import java.util.List;

/// An ISR change that a leader requests from the controller (AlterPartition, KIP-497). The controller rejects it
/// unless `leaderEpoch` and `partitionEpoch` are still current. It takes effect when it arrives in the metadata.
public record IsrProposal(long proposalId, int leaderEpoch, int partitionEpoch, List<Member> isr) {
    public IsrProposal {
        isr = List.copyOf(isr);
    }

    /// `nodeEpoch` is the broker epoch from the replica's latest fetch (KIP-841), or -1 if it has not fetched.
    public record Member(int replica, long nodeEpoch) {}

    public List<Integer> replicas() {
        return isr.stream().map(Member::replica).toList();
    }
}
