package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.CPU_PER_MILLION;
import static io.chronik.bench.load.Metric.RECORDS_PER_SECOND;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.QueueSoak;
import io.chronik.bench.cases.Queues;
import io.chronik.bench.load.Metric;
import java.util.List;

/// The performance targets for share groups.
final class QueueTargets {
    private static final Goal TOLD = new Goal.Told();

    private QueueTargets() {}

    static void addTo(List<TargetRow> rows) {
        for (int consumers : Queues.CONSUMERS) {
            String load = "queue, " + (consumers == 1 ? "one consumer" : consumers + " consumers") + ", 8 partitions";
            drain(rows, load, Queues.name(consumers), atLeast(consumers == 1 ? 0.8 : 1.2), atMost(0.8));
        }
        drain(rows, "queue, 8 consumers, 1 partition", Queues.ONE_PARTITION, TOLD, TOLD);
        hindered(rows, "queue with one stuck record", Queues.STUCK);
        hindered(rows, "queue with a million delayed records", Queues.DELAYED);
        rows.add(TargetRow.alone("delayed records: ms late, p99", Queues.LATENESS, Metric.P99_MS, atMost(100)));
        String soak = "queue on three nodes for an hour: ";
        rows.add(TargetRow.alone(soak + "state topic, most MB", QueueSoak.NAME, QueueSoak.LARGEST_MB, TOLD));
        rows.add(TargetRow.alone(soak + "second half by first half", QueueSoak.NAME, QueueSoak.GROWTH, atMost(1.2)));
        rows.add(TargetRow.alone(soak + "seconds", QueueSoak.NAME, Metric.SECONDS, atLeast(3_600)));
    }

    private static void drain(List<TargetRow> rows, String load, String name, Goal throughput, Goal cpu) {
        rows.add(TargetRow.kafka(load + ": records/s accepted", name, RECORDS_PER_SECOND, throughput));
        rows.add(TargetRow.kafka(load + ": broker CPU s per million", name, CPU_PER_MILLION, cpu));
    }

    private static void hindered(List<TargetRow> rows, String load, String name) {
        rows.add(TargetRow.otherCase(
                load + ": records/s accepted", name, Queues.ONE_PARTITION, RECORDS_PER_SECOND, atLeast(0.9)));
        rows.add(TargetRow.alone(load + ": more heap, MB", name, Queues.ADDED_HEAP_MB, atMost(100)));
    }
}
