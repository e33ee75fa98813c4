package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.CPU_PERCENT;
import static io.chronik.bench.load.Metric.UNAVAILABLE_MS;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;
import static io.chronik.bench.report.Goal.below;

import io.chronik.bench.report.TargetRow.Pick;
import java.util.List;

/// The performance targets for three nodes.
final class ClusterTargets {
    private static final Goal TOLD = new Goal.Told();

    private ClusterTargets() {}

    static void addTo(List<TargetRow> bars) {
        failover(bars);
        metadata(bars);
    }

    private static void failover(List<TargetRow> bars) {
        unavailable(bars, "kill -9 of the leader", "kill-leader", Pick.MEDIAN, atMost(500));
        unavailable(bars, "kill -9 of the leader", "kill-leader", Pick.P95, atMost(1_000));
        unavailable(
                bars,
                "kill -9 of the leader that is the controller",
                "kill-leader-and-controller",
                Pick.P95,
                atMost(1_500));
        unavailable(bars, "kill -9 of a follower", "kill-follower", Pick.MOST, atMost(1_000));
        unavailable(bars, "SIGSTOP of the leader", "suspend-leader", Pick.MOST, atMost(3_000));
        unavailable(bars, "leader partitioned from the nodes", "cut-leader-from-nodes", Pick.MOST, atMost(3_000));
        unavailable(bars, "leader partitioned from nodes and clients", "cut-leader-from-all", Pick.MOST, TOLD);
        unavailable(bars, "controlled restart of the leader", "restart-leader", Pick.MOST, atMost(300));
    }

    private static void unavailable(List<TargetRow> bars, String what, String name, Pick pick, Goal goal) {
        String picked = switch (pick) {
            case MEDIAN -> "median";
            case P95 -> "p95";
            case MOST -> "most";
        };
        bars.add(TargetRow.alone(
                "three nodes, " + what + ": ms without an ack, " + picked,
                "failover-" + name,
                UNAVAILABLE_MS,
                pick,
                goal));
    }

    private static void metadata(List<TargetRow> bars) {
        bars.add(TargetRow.alone(
                "three nodes: 5,000 topics created, s", "cluster-create-5000-topics", "createdSeconds", below(10)));
        bars.add(TargetRow.alone(
                "three nodes: 5,000 topics created and all replicas in sync, s",
                "cluster-create-5000-topics",
                "inSyncSeconds",
                TOLD));
        bars.add(TargetRow.alone(
                "three nodes, idle: CPU of the busiest, % of a core", "cluster-idle", CPU_PERCENT, below(1.5)));
        String grow = "three nodes grow to four under full load: ";
        bars.add(TargetRow.alone(grow + "throughput by that before", "cluster-rebalance", "rateRatio", atLeast(0.8)));
        bars.add(TargetRow.alone(grow + "moves by the fewest", "cluster-rebalance", "movesRatio", atMost(1.1)));
        String quiet = "three nodes under full load for an hour: ";
        bars.add(TargetRow.alone(quiet + "elections of a controller", "cluster-quiet", "quorumElections", atMost(0)));
        bars.add(TargetRow.alone(quiet + "elections of a partition", "cluster-quiet", "partitionElections", atMost(0)));
        bars.add(TargetRow.alone(quiet + "log lines about fencing", "cluster-quiet", "linesOfFencing", atMost(0)));
        bars.add(TargetRow.alone(quiet + "seconds", "cluster-quiet", "seconds", atLeast(3_600)));
        million(bars, "heap, MB", "heapMb");
        million(bars, "created by commands from the log, s", "applySeconds");
        million(bars, "one change of one partition, µs", "changeMicros");
        million(bars, "snapshot written, s", "snapshotSeconds");
        million(bars, "snapshot, MB", "snapshotMb");
        million(bars, "snapshot loaded, s", "loadSeconds");
    }

    private static void million(List<TargetRow> bars, String what, String metric) {
        bars.add(TargetRow.alone(
                "metadata of 1,000,000 partitions: " + what, "metadata-1000000-partitions", metric, TOLD));
    }
}
