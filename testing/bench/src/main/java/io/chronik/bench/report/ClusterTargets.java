package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.BACK_IN_SYNC_SECONDS;
import static io.chronik.bench.load.Metric.CPU_PERCENT;
import static io.chronik.bench.load.Metric.CPU_PER_GIB;
import static io.chronik.bench.load.Metric.MIB_PER_SECOND;
import static io.chronik.bench.load.Metric.P50_MS;
import static io.chronik.bench.load.Metric.P99_MS;
import static io.chronik.bench.load.Metric.UNAVAILABLE_MS;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;
import static io.chronik.bench.report.Goal.below;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.report.TargetRow.Pick;
import java.util.List;

/// The performance targets for three nodes.
final class ClusterTargets {
    private static final Goal TOLD = new Goal.Told();

    private ClusterTargets() {}

    static void addTo(List<TargetRow> bars) {
        failover(bars);
        busy(bars);
        loads(bars);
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

    private static void busy(List<TargetRow> bars) {
        String what = "three nodes, 12 partitions, both cores busy: ";
        bars.add(TargetRow.alone(
                what + "all killed and started, s to the last partition's first ack, most",
                "busy-kill-all",
                "allAgainSeconds",
                Pick.MOST,
                atMost(4, 2)));
        bars.add(TargetRow.alone(
                what + "one killed, ms without an ack, worst partition, p95",
                "busy-kill-one",
                UNAVAILABLE_MS,
                Pick.P95,
                atMost(1_000, 500)));
        bars.add(TargetRow.alone(
                what + "one killed and started, s until in sync again, p95",
                "busy-kill-one",
                BACK_IN_SYNC_SECONDS,
                Pick.P95,
                atMost(4, 2)));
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

    private static void loads(List<TargetRow> bars) {
        produce(bars, Cases.CLUSTER_SUSTAINED, "batch 64 KiB, 12 partitions, for 48 s", atLeast(1.3, 1.5));
        produce(bars, 64, 12, "12 partitions", atLeast(1.0, 1.5));
        produce(bars, 16, 12, "12 partitions", atLeast(1.0));
        produce(bars, 64, 1, "1 partition", atLeast(1.0));
        String what = "three replicas, 1,000 records/s of 1 KiB, open loop: ";
        bars.add(TargetRow.kafka(what + "p99 ms", "cluster-latency-1000-per-second", P99_MS, atMost(1.0)));
        bars.add(TargetRow.kafka(what + "p50 ms", "cluster-latency-1000-per-second", P50_MS, TOLD));
    }

    private static void produce(List<TargetRow> bars, int batchKib, int partitions, String onPartitions, Goal rate) {
        produce(
                bars,
                "cluster-produce-1024b-" + batchKib + "kib-" + partitions + "p",
                "batch " + batchKib + " KiB, " + onPartitions,
                rate);
    }

    private static void produce(List<TargetRow> bars, String name, String shape, Goal rate) {
        String what = "three replicas, 1024 B records, " + shape + ": ";
        bars.add(TargetRow.kafka(what + "MiB/s", name, MIB_PER_SECOND, rate));
        bars.add(TargetRow.kafka(what + "CPU s of all brokers per GiB", name, CPU_PER_GIB, atMost(0.8)));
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
