package io.chronik.admin.transaction;

import java.util.Arrays;
import org.apache.kafka.clients.admin.TransactionState;

/// How a transaction stands, by the names of Kafka's coordinator; they are what people type. The first ones are open:
/// readers of committed records wait for them.
public enum TransactionStatus {
    Ongoing,
    PrepareCommit,
    PrepareAbort,
    /// Open in a partition, and no coordinator knows it: nobody will end it.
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
