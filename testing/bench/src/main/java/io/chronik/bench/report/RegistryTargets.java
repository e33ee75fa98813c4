package io.chronik.bench.report;

import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.RegistryCases;
import io.chronik.bench.load.Metric;
import java.util.List;

/// The targets for the schema registry and for schema validation.
final class RegistryTargets {
    private static final Goal TOLD = new Goal.Told();

    private RegistryTargets() {}

    static void addTo(List<TargetRow> rows) {
        large(rows, "read by id over 4 connections, p99 ms", Metric.P99_MS, atMost(5));
        large(rows, "loaded by the first read after kill -9, s", RegistryCases.LOAD_SECONDS, atMost(2));
        large(rows, "from the launch to the first read, s", RegistryCases.FIRST_READ_SECONDS, TOLD);
        large(rows, "live heap, MB more than an empty node", RegistryCases.HEAP_MB, atMost(200));
        large(rows, "resident memory of the node, MB", Metric.RESIDENT_MB, TOLD);
        large(rows, "registrations/s", RegistryCases.REGISTRATIONS_PER_SECOND, TOLD);
        validation(rows, "the schema id", RegistryCases.ID_CHECK, 0.95);
        validation(rows, "the payload", RegistryCases.PAYLOAD_CHECK, 0.6);
    }

    private static void large(List<TargetRow> rows, String what, String metric, Goal goal) {
        rows.add(TargetRow.alone("10,000 subjects with 10 versions each: " + what, RegistryCases.LARGE, metric, goal));
    }

    private static void validation(List<TargetRow> rows, String what, String caseName, double ratio) {
        String title = "1 KiB Avro records, validating " + what + ", against no validation: ";
        rows.add(TargetRow.alone(title + "MiB/s", caseName, Metric.RATE_RATIO, atLeast(ratio)));
        rows.add(TargetRow.alone(title + "broker CPU per GiB", caseName, Metric.CPU_RATIO, TOLD));
    }
}
