package io.chronik.transactions;

import static java.util.Objects.requireNonNull;

import io.chronik.api.metrics.MetricCollector;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.transactions.coordinator.TransactionMeter;
import io.chronik.transactions.coordinator.Transactions;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The metrics of the transactions that this node coordinates, under Kafka's names where Kafka has one.
final class TransactionMetrics implements TransactionMeter, MetricCollector {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionMetrics.class);
    private static final long COORDINATOR_TIMEOUT_S = 5;
    private static final String MARKERS = "kafka_coordinator_transaction_transactionmarkerchannelmanager_";
    private static final String COORDINATOR = "kafka_server_transaction_coordinator_metrics_";

    /// Filled by the constructor and only read afterwards.
    private final Map<Count, LongAdder> counts = new EnumMap<>(Count.class);
    /// Null until the node first needs its transaction coordinator.
    private volatile @Nullable Transactions coordinator;

    TransactionMetrics() {
        for (Count count : Count.values()) counts.put(count, new LongAdder());
    }

    /// Reports the state of `transactions` from now on, and returns it.
    Transactions watch(Transactions transactions) {
        coordinator = transactions;
        return transactions;
    }

    @Override
    public void add(Count count, int more) {
        requireNonNull(counts.get(count)).add(more);
    }

    private long sum(Count count) {
        return requireNonNull(counts.get(count)).sum();
    }

    @Override
    public void collect(MetricFamilies families) {
        collectOutcomes(families);
        collectMarkers(families);
        collectCoordinator(families);
    }

    private void collectOutcomes(MetricFamilies families) {
        String prefix = "chronik_transactions_";
        families.counter(prefix + "started", "Transactions started on this coordinator.")
                .add(sum(Count.STARTED));
        families.counter(prefix + "committed", "Transactions committed.").add(sum(Count.COMMITTED));
        families.counter(prefix + "aborted", "Transactions aborted for any reason.")
                .add(sum(Count.ABORTED));
        families.counter(prefix + "timed_out", "Transactions aborted because they timed out.")
                .add(sum(Count.TIMED_OUT));
    }

    private void collectMarkers(MetricFamilies families) {
        families.gauge(
                        "chronik_transaction_markers_waiting",
                        "Transaction markers that have not been written to their partition yet.")
                .add(sum(Count.MARKERS_WAITING));
        families.counter("chronik_transaction_markers_retried", "Transaction markers that were sent again.")
                .add(sum(Count.MARKERS_RETRIED));
        families.gauge(
                        MARKERS + "unknowndestinationqueuesize",
                        "Transaction markers that wait for their partition to have a leader.")
                .add(sum(Count.LEADERS_WAITING));
        families.gauge(
                        MARKERS + "logappendretryqueuesize",
                        "Transactions whose markers are all written, but whose completion could not be logged yet.")
                .add(sum(Count.ENDS_WAITING));
    }

    private void collectCoordinator(MetricFamilies families) {
        Transactions transactions = coordinator;
        Optional<Integer> open = transactions == null ? Optional.of(0) : openCount(transactions);
        Family openTransactions = families.gauge("chronik_transactions_open", "Open transactions on this coordinator.");
        open.ifPresent(count -> openTransactions.add(count));
        families.gauge(
                        COORDINATOR + "partition_load_time_max",
                        "Longest time to load a partition of __transaction_state in the last 30 s, in milliseconds.")
                .add(transactions == null ? Double.NaN : transactions.measured("partition-load-time-max"));
        families.gauge(
                        COORDINATOR + "partition_load_time_avg",
                        "Average time to load a partition of __transaction_state in the last 30 s, in milliseconds.")
                .add(transactions == null ? Double.NaN : transactions.measured("partition-load-time-avg"));
    }

    /// Empty while the coordinator is loading, and after it has closed.
    private static Optional<Integer> openCount(Transactions transactions) {
        try {
            return Optional.of(transactions.openCount().get(COORDINATOR_TIMEOUT_S, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException unavailable) {
            LOG.atDebug().setCause(unavailable).log("the number of open transactions is left out of this scrape");
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
