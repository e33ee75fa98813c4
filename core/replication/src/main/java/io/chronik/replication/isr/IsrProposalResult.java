package io.chronik.replication.isr;

import org.apache.kafka.common.protocol.Errors;

/// The outcome of an [IsrProposal].
public sealed interface IsrProposalResult {
    /// The controller committed it. An [Assignment] with this partition epoch or a later one has arrived or will
    /// arrive.
    record Committed(int partitionEpoch) implements IsrProposalResult {}

    /// The controller rejected it, and it will never be committed.
    record Rejected(Errors error) implements IsrProposalResult {}

    /// There was no response, or an ambiguous one. The proposal may still be committed.
    record Unknown() implements IsrProposalResult {}
}
