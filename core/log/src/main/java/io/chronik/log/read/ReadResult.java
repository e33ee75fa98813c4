package io.chronik.log.read;

import java.util.concurrent.CompletableFuture;

/// The result of [LogView#tryRead]. The fetch paths switch over it without a default branch, so the compiler finds
/// every place that has to handle a new case.
///
/// A [LogSlice] is itself a case, so a successful read allocates no wrapper.
public sealed interface ReadResult permits LogSlice, ReadResult.OutOfRange, ReadResult.Pending {
    /// The offset is outside the log's range, [startOffset, endOffset].
    record OutOfRange(long startOffset, long endOffset) implements ReadResult {}

    /// The records are being downloaded from the object store. Read again when `ready` has completed, normally or not.
    /// A local log never returns this.
    record Pending(CompletableFuture<?> ready) implements ReadResult {}
}
