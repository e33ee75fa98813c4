package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.CPU_PER_GIB;
import static io.chronik.bench.load.Metric.MIB_PER_SECOND;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.Applications;
import io.chronik.bench.load.Metric;
import io.chronik.bench.report.TargetRow.Pick;
import java.util.List;

/// The performance targets for applications: small batches, with consumers attached.
final class ApplicationTargets {
    private static final Goal TOLD = new Goal.Told();
    private static final String CPU = ": broker CPU s per GiB";

    private ApplicationTargets() {}

    static void addTo(List<TargetRow> rows) {
        fullSpeed(rows, "three nodes, full speed", Applications.CLUSTER_FULL_16, atLeast(1.3, 2), atMost(0.5));
        rows.add(compilers("three nodes, full speed", Applications.CLUSTER_FULL_16));
        clusterRate(rows, "three nodes, 10,000/s, 16 partitions", Applications.CLUSTER_RATE_16);
        clusterRate(rows, "three nodes, 20,000/s, 100 partitions", Applications.CLUSTER_RATE_100);
        fullSpeed(rows, "full speed, 16 partitions", Applications.FULL_16, atLeast(1, 1.2), atMost(0.45, 0.33));
        fullSpeed(rows, "full speed, 1,000 partitions", Applications.FULL_1000, atLeast(1, 1.2), atMost(0.6, 0.4));
        fullSpeed(rows, "full speed, three groups", Applications.THREE_GROUPS, atLeast(1.1), atMost(0.5));
        fixedRate(rows, "10,000/s, 16 partitions", Applications.RATE_16);
        fixedRate(rows, "20,000/s, 100 partitions", Applications.RATE_100);
        rows.add(TargetRow.otherCase(
                "20,000/s, 100 of 10,000 partitions" + CPU,
                Applications.MOSTLY_IDLE,
                Applications.RATE_100,
                CPU_PER_GIB,
                atMost(1.3)));
        librdkafka(rows);
    }

    private static void fullSpeed(List<TargetRow> rows, String load, String name, Goal throughput, Goal cpu) {
        rows.add(TargetRow.kafka(load + ": MiB/s consumed", name, MIB_PER_SECOND, throughput));
        rows.add(TargetRow.kafka(load + CPU, name, CPU_PER_GIB, cpu));
    }

    private static void fixedRate(List<TargetRow> rows, String load, String name) {
        rows.add(TargetRow.kafka(load + CPU, name, CPU_PER_GIB, atMost(0.5, 0.3)));
        rows.add(TargetRow.kafka(load + ": end-to-end p50 ms", name, Metric.P50_MS, atMost(1, 0.5)));
        rows.add(TargetRow.kafka(load + ": end-to-end p99 ms", name, Metric.P99_MS, atMost(1, 0.5)));
    }

    static TargetRow compilers(String load, String name) {
        return TargetRow.alone(load + ": the JIT compilers' share of the CPU time", name, Metric.COMPILER_SHARE, TOLD);
    }

    private static void clusterRate(List<TargetRow> rows, String load, String name) {
        rows.add(TargetRow.kafka(load + CPU, name, CPU_PER_GIB, atMost(0.5, 0.35)));
        rows.add(compilers(load, name));
        rows.add(TargetRow.kafka(load + ": end-to-end p99 ms", name, Metric.P99_MS, atMost(0.8)));
    }

    private static void librdkafka(List<TargetRow> rows) {
        String load = "librdkafka, worst partition: ";
        rows.add(TargetRow.alone(
                load + "any node killed, ms without an ack, p95",
                Applications.KILL_ONE,
                Metric.UNAVAILABLE_MS,
                Pick.P95,
                atMost(1_000, 500)));
        rows.add(TargetRow.alone(
                load + "all three nodes killed and started, s to the first ack, most",
                Applications.KILL_ALL,
                Metric.ALL_AGAIN_SECONDS,
                Pick.MOST,
                atMost(4, 2)));
    }
}
