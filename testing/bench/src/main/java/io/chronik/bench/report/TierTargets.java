package io.chronik.bench.report;

import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.Tiers;
import io.chronik.bench.load.Metric;
import java.util.List;

/// The targets for tiered storage.
final class TierTargets {
    private static final Goal TOLD = new Goal.Told();

    private TierTargets() {}

    static void addTo(List<TargetRow> rows) {
        String down = "tiered topic, store down: ";
        rows.add(TargetRow.alone(down + "MiB/s, against untiered", Tiers.STORE_DOWN, Metric.RATE_RATIO, atLeast(0.9)));
        rows.add(TargetRow.alone(
                down + "p99 at 10,000/s, against untiered", Tiers.STORE_DOWN, Tiers.P99_RATIO, atMost(1.1)));
        String upload = "tiered topic, uploading: ";
        rows.add(TargetRow.alone(
                upload + "broker CPU per GiB, against untiered", Tiers.UPLOAD, Metric.CPU_RATIO, atMost(1.5, 1.2)));
        rows.add(TargetRow.alone(upload + "store requests per GiB", Tiers.UPLOAD, Tiers.REQUESTS_PER_GIB, TOLD));
        String cold = "cold read from the store: ";
        rows.add(TargetRow.alone(cold + "MiB/s", Tiers.COLD_READ, Metric.MIB_PER_SECOND, TOLD));
        rows.add(TargetRow.alone(cold + "against a plain download", Tiers.COLD_READ, Metric.RATE_RATIO, atLeast(0.8)));
        rows.add(TargetRow.alone(cold + "against a read from the node", Tiers.COLD_READ, Tiers.RATIO_TO_LOCAL, TOLD));
        rows.add(TargetRow.alone(cold + "store requests per GiB", Tiers.COLD_READ, Tiers.REQUESTS_PER_GIB, TOLD));
        String slow = "100 cold partitions, store 2 s slower: ";
        rows.add(TargetRow.alone(
                slow + "partitions that advance", Tiers.SLOW_STORE, Tiers.ADVANCED, atLeast(Tiers.COLD_PARTITIONS)));
        rows.add(TargetRow.alone(slow + "seconds until all have", Tiers.SLOW_STORE, Metric.SECONDS, TOLD));
        String join = "a new replica of a tiered topic: ";
        rows.add(TargetRow.alone(
                join + "time until in sync, against untiered", Tiers.JOIN, Tiers.TIME_RATIO, atMost(0.1)));
        rows.add(TargetRow.alone(join + "GB in the topic", Tiers.JOIN, Metric.BACKLOG_GB, atLeast(Tiers.FULL_GB)));
    }
}
