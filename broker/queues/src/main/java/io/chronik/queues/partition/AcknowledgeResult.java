package io.chronik.queues.partition;

import org.apache.kafka.common.protocol.Errors;

/// The outcome of one member's acknowledgements for one partition. They apply together or not at all.
public sealed interface AcknowledgeResult {
    /// The response must wait until a write whose sequence is at least `ticket` has succeeded. A ticket of 0 needs no
    /// write.
    ///
    /// @param needsLedger whether it must also wait until the ledger has the changes of redriven jobs
    record Applied(long ticket, boolean needsLedger) implements AcknowledgeResult {}

    /// Nothing has changed.
    record Rejected(Errors error, String message) implements AcknowledgeResult {}
}
