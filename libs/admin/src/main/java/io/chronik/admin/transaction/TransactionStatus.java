package io.chronik.admin.transaction;

import java.util.Arrays;
import org.apache.kafka.clients.admin.TransactionState;

/// A transaction's state, spelled as Kafka's coordinator spells it and as users type it. The constants up to
/// `Hanging` are the open states, which block read_committed consumers.
public enum TransactionStatus {
    Ongoing,
    PrepareCommit,
    PrepareAbort,
    /// Open in a partition but unknown to every coordinator, so it never ends by itself.
    Hanging,
    CompleteCommit,
    CompleteAbort,
    Empty,
    Unknown;

    public static TransactionStatus of(TransactionState state) {
        return Arrays.stream(values())
                .filter(known -> known.name().equals(state.toString()))
                .findFirst()
                .orElse(Unknown);
    }

    public boolean isOpen() {
        return compareTo(Hanging) <= 0;
    }
}
