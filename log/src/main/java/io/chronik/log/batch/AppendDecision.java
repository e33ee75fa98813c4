package io.chronik.log.batch;

import java.nio.ByteBuffer;

/// What a leader should do with an append: write it, or skip the write and return a result. Making the decision
/// does not change the log.
public sealed interface AppendDecision {
    /// `batches` are complete batches without assigned offsets or leader epoch. `logAppendTimeMs` is -1 for
    /// CreateTime.
    record Write(ByteBuffer batches, long logAppendTimeMs) implements AppendDecision {}

    record Skip(AppendResult result) implements AppendDecision {}
}
