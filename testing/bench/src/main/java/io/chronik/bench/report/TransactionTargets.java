package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.P99_MS;
import static io.chronik.bench.load.Metric.RATE_RATIO;
import static io.chronik.bench.load.Metric.TRANSACTIONS_PER_SECOND;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import java.util.List;

/// The performance targets for transactions.
final class TransactionTargets {
    private static final Goal TOLD = new Goal.Told();

    private TransactionTargets() {}

    static void addTo(List<TargetRow> bars) {
        for (int partitions : new int[] {1, 12}) {
            small(bars, 1, partitions, atLeast(0.5));
            small(bars, 8, partitions, TOLD);
            small(bars, 64, partitions, atLeast(1));
        }
        bars.add(TargetRow.alone(
                "transactions of 100 MiB on 12 partitions, against no transactions: MiB/s, ratio",
                "transactions-large-1024b-64kib-12p",
                RATE_RATIO,
                atLeast(0.95)));
        bars.add(TargetRow.writesAboveKafka(
                "from commit to read_committed reader: p99 ms; above Kafka's, in writes",
                "transactions-visible",
                P99_MS,
                atMost(3)));
    }

    private static void small(List<TargetRow> bars, int producers, int partitions, Goal goal) {
        String what = producers + (producers == 1 ? " producer" : " producers") + " of transactions of 10 records, "
                + partitions + (partitions == 1 ? " partition" : " partitions") + ": transactions/s";
        bars.add(TargetRow.kafka(
                what, "transactions-" + producers + "-on-" + partitions, TRANSACTIONS_PER_SECOND, goal));
    }
}
