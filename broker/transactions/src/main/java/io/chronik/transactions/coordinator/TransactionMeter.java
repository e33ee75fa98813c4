package io.chronik.transactions.coordinator;

/// Counts the outcomes of transactions, and the markers that end them. Any thread.
@FunctionalInterface
public interface TransactionMeter {
    /// A meter that ignores all events.
    TransactionMeter NONE = (_, _) -> {};

    /// What is counted. Those that are WAITING go down again.
    enum Count {
        STARTED,
        COMMITTED,
        /// Aborted for any reason.
        ABORTED,
        /// Aborted because of the transaction's timeout.
        TIMED_OUT,
        /// Partitions that have yet to take a marker.
        MARKERS_WAITING,
        /// Partitions that have yet to take a marker, and have no leader.
        LEADERS_WAITING,
        MARKERS_RETRIED,
        /// Transactions that all partitions know to have ended, which could not be written down yet.
        ENDS_WAITING
    }

    void add(Count count, int more);

    default void increment(Count count) {
        add(count, 1);
    }
}
