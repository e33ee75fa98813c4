package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.CPU_PERCENT;
import static io.chronik.bench.load.Metric.CPU_PER_GIB;
import static io.chronik.bench.load.Metric.CPU_PER_MILLION;
import static io.chronik.bench.load.Metric.CPU_RATIO;
import static io.chronik.bench.load.Metric.MIB_PER_SECOND;
import static io.chronik.bench.load.Metric.RECORDS_PER_SECOND;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.ProductionLoads;
import java.util.List;

/// The performance targets for [ProductionLoads].
final class ProductionTargets {
    private static final Goal TOLD = new Goal.Told();

    private ProductionTargets() {}

    static void addTo(List<TargetRow> rows) {
        perRequest(rows, "200 producers, 2,000 requests/s", ProductionLoads.SMALL, atMost(0.55, 0.35));
        perRequest(rows, "200 secured producers, full speed", ProductionLoads.TLS_SMALL_FULL, atMost(0.5, 0.35));
        perGib(rows, "secured, full speed", ProductionLoads.TLS_STREAM, atMost(0.5, 0.4));
        String cluster = "three secured nodes, lz4, 20,000/s";
        perGib(rows, cluster, ProductionLoads.TLS_CLUSTER, atMost(0.45, 0.3));
        rows.add(ApplicationTargets.compilers(cluster, ProductionLoads.TLS_CLUSTER));
        perGib(rows, "lz4, 300 records a batch", ProductionLoads.LZ4_BATCHES, atMost(0.55, 0.4));
        perGib(rows, "zstd, 300 records a batch", ProductionLoads.ZSTD_BATCHES, atMost(0.65, 0.55));
        perGib(rows, "zstd, 5 records a batch", ProductionLoads.ZSTD_FEW, atMost(0.4, 0.25));
        catchUp(rows, "old records from the page cache", ProductionLoads.CATCH_UP, atMost(1.25, 1.1));
        catchUp(rows, "old records from the disk", ProductionLoads.CATCH_UP_COLD, atMost(1.6, 1.2));
        perGib(rows, "old records, secured", ProductionLoads.TLS_CATCH_UP, atMost(0.9, 0.8));
        rows.add(TargetRow.alone(
                "JSON Schema validation: broker CPU, against none", ProductionLoads.SCHEMA, CPU_RATIO, atMost(6, 3)));
        core(rows, "one core, large batches", "MiB/s", ProductionLoads.CORE_BATCHES, MIB_PER_SECOND);
        core(rows, "one core, secured large batches", "MiB/s", ProductionLoads.CORE_TLS_BATCHES, MIB_PER_SECOND);
        core(rows, "one core, single records", "requests/s", ProductionLoads.CORE_REQUESTS, RECORDS_PER_SECOND);
        core(
                rows,
                "one core, secured single records",
                "requests/s",
                ProductionLoads.CORE_TLS_REQUESTS,
                RECORDS_PER_SECOND);
    }

    private static void perGib(List<TargetRow> rows, String what, String name, Goal goal) {
        rows.add(TargetRow.kafka(what + ": broker CPU s per GiB", name, CPU_PER_GIB, goal));
    }

    private static void catchUp(List<TargetRow> rows, String what, String name, Goal goal) {
        var floor = new TargetRow.Against.OwnFigure("the floor", ProductionLoads.FLOOR_CPU_PER_GIB);
        rows.add(TargetRow.kafka(what + ": broker CPU s per GiB", name, CPU_PER_GIB, TOLD));
        rows.add(TargetRow.of(what + ": against the floor that verifies", name, CPU_PER_GIB, floor, goal));
    }

    private static void perRequest(List<TargetRow> rows, String what, String name, Goal goal) {
        rows.add(TargetRow.kafka(what + ": broker CPU µs per request", name, CPU_PER_MILLION, goal));
    }

    /// A broker that does not fill its core waits for the disk or the driver.
    private static void core(List<TargetRow> rows, String what, String unit, String name, String metric) {
        rows.add(TargetRow.kafka(what + ": " + unit, name, metric, atLeast(2)));
        rows.add(TargetRow.alone(what + ": % of the core in use", name, CPU_PERCENT, TOLD));
    }
}
