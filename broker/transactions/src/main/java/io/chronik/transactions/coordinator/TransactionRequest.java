package io.chronik.transactions.coordinator;

import org.jspecify.annotations.Nullable;

/// A request about one transactional id. Deciding it is a pure function of the arguments.
interface TransactionRequest<T> {
    /// `known` is null for an id without a producer. `freshProducerId` is one that nobody has had, or -1 when none was
    /// asked for yet.
    TransactionDecision<T> decide(@Nullable Transaction known, long freshProducerId, long nowMs);
}
