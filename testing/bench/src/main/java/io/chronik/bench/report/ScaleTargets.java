package io.chronik.bench.report;

import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.cases.ScaleCases;
import io.chronik.bench.load.Metric;
import io.chronik.bench.report.TargetRow.Against;
import io.chronik.bench.report.TargetRow.Pick;
import io.chronik.bench.scale.ActiveGroups;
import io.chronik.bench.scale.Churn;
import io.chronik.bench.scale.DenseNode;
import io.chronik.bench.scale.KeyCompaction;
import io.chronik.bench.scale.NodeOutages;
import io.chronik.bench.scale.ProducerFleet;
import io.chronik.bench.scale.ReplicaDrain;
import io.chronik.bench.scale.Scenario;
import io.chronik.bench.scale.SegmentReplay;
import java.util.List;

/// The targets of the cases `scale-*`, for one multiple of their size.
record ScaleTargets(List<TargetRow> rows, int multiple) {
    private static final Goal TOLD = new Goal.Told();

    static void addTo(List<TargetRow> rows) {
        for (int multiple : ScaleCases.MULTIPLES) {
            ScaleTargets targets = new ScaleTargets(rows, multiple);
            targets.logs();
            targets.producers();
            targets.partitions();
            targets.groups();
            targets.moves();
        }
        new ScaleTargets(rows, 100).producers();
        // The case itself fails beyond its tolerances.
        rows.add(TargetRow.alone("churn: heap MB added", ScaleCases.CHURN, Churn.HEAP_GROWTH_MB, TOLD));
        rows.add(TargetRow.alone("churn: threads added", ScaleCases.CHURN, Churn.THREAD_GROWTH, TOLD));
        rows.add(TargetRow.alone("churn: descriptors added", ScaleCases.CHURN, Churn.DESCRIPTOR_GROWTH, TOLD));
        rows.add(TargetRow.alone("churn: disk MB added", ScaleCases.CHURN, Churn.DISK_GROWTH_MB, TOLD));
    }

    private void logs() {
        kafka("compaction", "CPU s", Metric.CPU_SECONDS, atMost(0.7, 0.4));
        kafka("compaction", "MB written", KeyCompaction.WRITTEN_MB, atMost(1, 0.5));
        var five = new Against.OwnFigure("five partitions", SegmentReplay.FIVE_CPU_PER_GIB);
        add("replay", "CPU s per GiB", Metric.CPU_PER_GIB, five, Pick.MEDIAN, atMost(1.3, 1.1));
        kafka("replay", "CPU s per GiB", Metric.CPU_PER_GIB, atMost(0.7, 0.5));
    }

    private void producers() {
        worst("producers", "rejected", ProducerFleet.REJECTED, atMost(0));
        kafka("producers", "CPU s", Metric.CPU_SECONDS, TOLD);
        kafka("producers", "live heap MB", Scenario.HEAP_MB, TOLD);
    }

    private void partitions() {
        alone("idle", "% of a core, busiest node", Metric.CPU_PERCENT, atMost(2, 1));
        kafka("idle", "% of a core, busiest node", Metric.CPU_PERCENT, atMost(0.3));
        kafka("idle", "live heap MB", Scenario.HEAP_MB, atMost(0.3));
        worst("failover", "ms without an ack after kill -9", Metric.UNAVAILABLE_MS, atMost(2000, 1000));
        worst("failover", "ms without an ack in a rolling restart", NodeOutages.RESTART_MS, atMost(1000, 300));
        worst("failover", "ms without an ack, with no fault", NodeOutages.QUIET_MS, TOLD);
        worst("failover", "ms to write to all after kill -9", NodeOutages.WRITE_ALL_AFTER_KILL_MS, atMost(2000, 1000));
        worst("failover", "ms to write to all, with no fault", NodeOutages.WRITE_ALL_MS, TOLD);
        Goal count = atLeast(20_000.0 * multiple, 60_000.0 * multiple);
        alone("partitions", "written, read and recovered", DenseNode.PARTITIONS, count);
        alone("partitions", "s until all are read after kill -9", DenseNode.RECOVERY_SECONDS, TOLD);
        alone("partitions", "live heap MB", Scenario.HEAP_MB, TOLD);
    }

    private void groups() {
        kafka("groups", "% of a core", Metric.CPU_PERCENT, atMost(0.6, 0.4));
        kafka("groups", "requests/s", ActiveGroups.REQUESTS_PER_SECOND, TOLD);
        worst("groups", "without a lag metric", ActiveGroups.MISSING_LAGS, atMost(0));
    }

    private void moves() {
        kafka("rebuild", "MiB/s", Metric.MIB_PER_SECOND, atLeast(1, 2));
        kafka("drain", "replicas/s", ReplicaDrain.REPLICAS_PER_SECOND, atLeast(1, 2));
    }

    private void kafka(String load, String figure, String metric, Goal goal) {
        add(load, figure, metric, new Against.Broker(Cases.KAFKA), Pick.MEDIAN, goal);
    }

    private void alone(String load, String figure, String metric, Goal goal) {
        add(load, figure, metric, new Against.Nothing(), Pick.MEDIAN, goal);
    }

    private void worst(String load, String figure, String metric, Goal goal) {
        add(load, figure + ", most", metric, new Against.Nothing(), Pick.MOST, goal);
    }

    private void add(String load, String figure, String metric, Against against, Pick pick, Goal goal) {
        String title = load + " at " + multiple + "x: " + figure;
        rows.add(new TargetRow(title, ScaleCases.name(load, multiple), metric, against, pick, goal));
    }
}
