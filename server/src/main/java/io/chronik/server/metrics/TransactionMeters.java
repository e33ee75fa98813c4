package io.chronik.server.metrics;

import io.chronik.server.metrics.MetricsSource.Partition;
import io.chronik.server.metrics.MetricsSource.State;
import io.chronik.server.metrics.MetricsSource.Transactions;
import io.chronik.transactions.coordinator.TransactionMeter;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/// Transactions: those that this node coordinates, and those that readers of its partitions wait for. Under Kafka's
/// names where Kafka has one.
final class TransactionMeters implements TransactionMeter {
    private static final int MAX_TOPICS = 20_000;
    private static final String MARKERS = "kafka_coordinator_transaction_transactionmarkerchannelmanager_";
    private static final String COORDINATOR = "kafka_server_transaction_coordinator_metrics_";

    /// All of them from the beginning: nothing is put into it later.
    private final Map<Count, LongAdder> counts = new EnumMap<>(Count.class);

    TransactionMeters() {
        for (Count count : Count.values()) counts.put(count, new LongAdder());
    }

    @Override
    public void add(Count count, int more) {
        adder(count).add(more);
    }

    private LongAdder adder(Count count) {
        return Objects.requireNonNull(counts.get(count));
    }

    private long sum(Count count) {
        return adder(count).sum();
    }

    void collect(Families families) {
        String prefix = "chronik_transactions_";
        families.counter(prefix + "started", "Transactions begun, on their coordinator.", sum(Count.STARTED));
        families.counter(prefix + "committed", "Transactions committed.", sum(Count.COMMITTED));
        families.counter(prefix + "aborted", "Transactions aborted for any reason.", sum(Count.ABORTED));
        families.counter(
                prefix + "timed_out", "Transactions aborted because their time was over.", sum(Count.TIMED_OUT));
        families.gauge(
                "chronik_transaction_markers_waiting",
                "Partitions that have yet to take the end of a transaction.",
                sum(Count.MARKERS_WAITING));
        families.counter(
                "chronik_transaction_markers_retried",
                "Ends of transactions sent to a partition once more.",
                sum(Count.MARKERS_RETRIED));
        families.gauge(
                MARKERS + "unknowndestinationqueuesize",
                "Partitions without a leader that have yet to take the end of a transaction.",
                sum(Count.LEADERS_WAITING));
        families.gauge(
                MARKERS + "logappendretryqueuesize",
                "Transactions whose end all partitions have, and that could not be written down yet.",
                sum(Count.ENDS_WAITING));
    }

    static void collect(Families families, State state) {
        Transactions coordinated = state.transactions();
        coordinated
                .open()
                .ifPresent(open ->
                        families.gauge("chronik_transactions_open", "Open transactions, on their coordinator.", open));
        families.gauge(
                COORDINATOR + "partition_load_time_max",
                "Milliseconds to load a partition of the coordinator, the longest of the last 30 s.",
                coordinated.loadMaxMs());
        families.gauge(
                COORDINATOR + "partition_load_time_avg",
                "Milliseconds to load a partition of the coordinator, in the last 30 s.",
                coordinated.loadAvgMs());
        Map<String, Long> ages = new TreeMap<>();
        int late = 0;
        for (Partition partition : state.partitions()) {
            if (!partition.leaderHere()) continue;
            ages.merge(partition.topic(), partition.undecided().ageMs(), Math::max);
            if (partition.undecided().late()) late++;
        }
        ages.entrySet().stream()
                .limit(MAX_TOPICS)
                .forEach(topic -> families.gauge(
                        "chronik_last_stable_offset_age_seconds",
                        "For how long readers of committed records wait for the same transaction, at most.",
                        topic.getValue() / 1e3,
                        "topic",
                        topic.getKey()));
        families.gauge(
                "kafka_server_replicamanager_partitionswithlatetransactionscount",
                "Led here, with a transaction that is open for longer than any may be.",
                late);
    }
}
