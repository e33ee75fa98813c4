package io.chronik.transactions.coordinator;

/// Counts the outcomes of transactions, and the markers that end them. Any thread.
@FunctionalInterface
public interface TransactionMeter {
    /// For who does not want to know.
    TransactionMeter NONE = (_, _) -> {};

    /// What is counted. Those that are WAITING go down again.
    enum Count {
        STARTED,
        COMMITTED,
        /// For any reason.
        ABORTED,
        /// Of the aborted ones, those whose time was over.
        TIMED_OUT,
        /// Partitions that have yet to take a marker.
        MARKERS_WAITING,
        /// Of these, the ones without a leader.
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
