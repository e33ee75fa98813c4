package io.chronik.bench.report;

import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.LinkAgainstMirrorMaker;
import io.chronik.bench.load.Metric;
import java.util.List;

/// The targets for cluster links.
final class LinkTargets {
    private static final Goal TOLD = new Goal.Told();

    private LinkTargets() {}

    static void addTo(List<TargetRow> rows) {
        add(rows, "MiB/s", Metric.MIB_PER_SECOND, TOLD);
        add(rows, "MiB/s, against MirrorMaker 2", Metric.RATE_RATIO, atLeast(2));
        add(rows, "its node's CPU, against MirrorMaker 2 and its target node", Metric.CPU_RATIO, atMost(0.3));
        add(
                rows,
                "its node's CPU, against MirrorMaker 2 alone",
                LinkAgainstMirrorMaker.CPU_RATIO_TO_MIRROR_MAKER_ALONE,
                TOLD);
    }

    private static void add(List<TargetRow> rows, String what, String metric, Goal goal) {
        rows.add(TargetRow.alone(
                "a link copies a backlog from Kafka: " + what, LinkAgainstMirrorMaker.NAME, metric, goal));
    }
}
