package io.chronik.queues.partition.stored;

/// A redriven job, as the ledger stores it.
///
/// @param state a [LetterState]
public record StoredLetter(LetterId letter, int state) {}
