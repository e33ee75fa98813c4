package io.chronik.log.batch;

import java.nio.ByteBuffer;

/// What becomes of something that a leader was asked to append. Whoever decides it changes nothing of the log.
public sealed interface AppendDecision {
    /// `batches` are whole, their offsets and epoch not assigned; `logAppendTimeMs` is -1 for CreateTime.
    record Write(ByteBuffer batches, long logAppendTimeMs) implements AppendDecision {}

    record Skip(AppendResult result) implements AppendDecision {}
}
