package io.chronik.metadata;

/// How a transaction ended after one of its topics was deleted: the content of the marker that the topic missed.
///
/// @param version the transaction version of the coordinator (KIP-890)
public record TransactionOutcome(
        long producerId, short producerEpoch, int coordinatorEpoch, boolean commits, short version) {}
