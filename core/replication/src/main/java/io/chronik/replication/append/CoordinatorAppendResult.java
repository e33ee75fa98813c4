package io.chronik.replication.append;

import org.apache.kafka.common.protocol.Errors;

/// The result of a coordinator's append.
public sealed interface CoordinatorAppendResult {
    record Appended(long endOffset) implements CoordinatorAppendResult {}

    record NotLeader() implements CoordinatorAppendResult {}

    record Failed(Errors error, String message) implements CoordinatorAppendResult {}
}
