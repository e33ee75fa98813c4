package io.chronik.transactions.coordinator;

/// The result of deciding a [TransactionRequest]. A rejection is thrown instead, as the `ApiException` of its
/// error.
sealed interface TransactionDecision<T> {
    /// Nothing changes.
    record Answer<T>(T answer) implements TransactionDecision<T> {}

    /// `next` is written, and the response is sent when it is committed.
    record Change<T>(Transaction next, T answer) implements TransactionDecision<T> {}

    /// `next`, a prepared abort, is written. The request is decided again when the transaction has completed.
    record EndFirst<T>(Transaction next) implements TransactionDecision<T> {}

    /// The transaction is completing. The request is decided again afterwards.
    record Wait<T>() implements TransactionDecision<T> {}

    /// The request is decided again with a new producer id.
    record NeedsProducerId<T>() implements TransactionDecision<T> {}
}
