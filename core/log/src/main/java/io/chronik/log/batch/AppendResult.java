package io.chronik.log.batch;

import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/// The result of an append to the local log. Failures that a client can cause are values, not exceptions.
public sealed interface AppendResult {
    /// The batch was written at [baseOffset, lastOffset] and is not durable yet. `logAppendTimeMs` is -1 for
    /// CreateTime.
    record Appended(long baseOffset, long lastOffset, long logAppendTimeMs) implements AppendResult {
        public long endOffset() {
            return lastOffset + 1;
        }
    }

    /// An idempotent producer retried this batch. The offsets are those of the original.
    record Duplicate(long baseOffset, long lastOffset, long logAppendTimeMs) implements AppendResult {
        public long endOffset() {
            return lastOffset + 1;
        }
    }

    /// Nothing was appended. `error` is the Kafka error for the client, and `recordErrors` names the invalid
    /// records (KIP-467).
    record Rejected(Errors error, String message, List<RecordError> recordErrors) implements AppendResult {
        public Rejected(Errors error, String message) {
            this(error, message, List.of());
        }
    }

    record RecordError(int batchIndex, String message) {}
}
