package io.chronik.log.read;

/// The result of [LogView#tryRead]. The fetch paths switch over it without a default branch, so the compiler finds
/// every place that has to handle a new case, such as a read that completes later (ADR 0070).
///
/// A [LogSlice] is itself a case, so a successful read allocates no wrapper.
public sealed interface ReadResult permits LogSlice, ReadResult.OutOfRange {
    /// The offset is outside the log's range, [startOffset, endOffset].
    record OutOfRange(long startOffset, long endOffset) implements ReadResult {}
}
