package io.chronik.log.batch;

import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// What a leader should do with an append: write it, or skip the write and return a result. Making the decision
/// does not change the log.
public sealed interface AppendDecision {
    /// `batches` are complete batches without assigned offsets or leader epoch. `logAppendTimeMs` is -1 for
    /// CreateTime. `times` is null if the records have not been read.
    record Write(
            ByteBuffer batches,
            long logAppendTimeMs,
            @Nullable TimeSpan times) implements AppendDecision {
        public static Write marker(ByteBuffer batch) {
            return new Write(batch, RecordBatch.NO_TIMESTAMP, TimeSpan.EMPTY);
        }
    }

    record Skip(AppendResult result) implements AppendDecision {}
}
