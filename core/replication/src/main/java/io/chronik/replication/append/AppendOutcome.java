package io.chronik.replication.append;

import io.chronik.log.batch.AppendResult.RecordError;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/// The final outcome of an append. Success means that all copies that `acks` requires are durable. Failures are
/// values, because neither a client's mistake nor a failover is exceptional.
public sealed interface AppendOutcome {
    /// The batch starts at `baseOffset` and is as durable as `acks` requires. `logAppendTimeMs` is -1 for
    /// CreateTime.
    record Committed(long baseOffset, long logAppendTimeMs, long logStartOffset) implements AppendOutcome {}

    /// The batch is invalid and was not appended. `error` is the Kafka error for the client.
    record Rejected(Errors error, String message, List<RecordError> recordErrors, long logStartOffset)
            implements AppendOutcome {}

    /// This node is not the leader, or lost the leadership while the append waited. In the second case the records
    /// may or may not survive.
    record NotLeader() implements AppendOutcome {}

    /// Nothing was appended, because the ISR is smaller than `min.insync.replicas`.
    record NotEnoughReplicas(int inSync, int required) implements AppendOutcome {}

    /// The batch was appended, but the ISR shrank below the minimum before it was committed. It may or may not
    /// survive.
    record NotEnoughReplicasAfterAppend(int inSync, int required) implements AppendOutcome {}

    /// The batch was appended, but not committed within the client's timeout.
    record TimedOut() implements AppendOutcome {}

    /// The write failed. `retriable` is true if the disk is full, because space may become free again.
    record StorageFailed(String message, boolean retriable) implements AppendOutcome {}
}
