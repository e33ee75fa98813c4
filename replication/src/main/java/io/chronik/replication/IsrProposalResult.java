package io.chronik.replication;

import org.apache.kafka.common.protocol.Errors;

/// What became of an [IsrProposal].
public sealed interface IsrProposalResult {
    /// An [Assignment] of that epoch or a later one will come, or has come.
    record Committed(int partitionEpoch) implements IsrProposalResult {}

    /// Not committed, and never will be.
    record Rejected(Errors error) implements IsrProposalResult {}

    /// No answer, or one that leaves it open: it may still be committed.
    record Unknown() implements IsrProposalResult {}
}
