package io.chronik.transactions.coordinator;

/// What a request to the coordinator comes to. A refusal is thrown, as the `ApiException` of its error.
sealed interface Decision<T> {
    /// Nothing changes.
    record Answer<T>(T answer) implements Decision<T> {}

    /// `next` is written, and the answer given when it is committed.
    record Change<T>(Transaction next, T answer) implements Decision<T> {}

    /// `next`, which is ending, is written; the request is decided about again when it has ended.
    record EndFirst<T>(Transaction next) implements Decision<T> {}

    /// The transaction is ending: the request is decided about again when it has ended.
    record Wait<T>() implements Decision<T> {}

    /// It needs a producer id that nobody has had.
    record NeedsProducerId<T>() implements Decision<T> {}
}
