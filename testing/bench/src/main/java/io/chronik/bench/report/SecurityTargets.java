package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.CPU_PER_GIB;
import static io.chronik.bench.load.Metric.CPU_RATIO;
import static io.chronik.bench.load.Metric.MIB_PER_SECOND;
import static io.chronik.bench.load.Metric.RATE_RATIO;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import java.util.List;

/// The performance targets for TLS, SASL and ACLs.
final class SecurityTargets {
    private SecurityTargets() {}

    static void addTo(List<TargetRow> bars) {
        tls(bars, "TLS, 1024 B records, batch 64 KiB, 12 partitions: ", "tls-produce-1024b-64kib-12p");
        tls(bars, "TLS, consume 2 GiB, warm: ", "tls-consume-2gib");
        ofBefore(bars, "SASL without TLS, against no authentication: ", "sasl-produce-1024b-64kib-12p", 0.98);
        ofBefore(bars, "1,000 ACLs, against one: ", "acls-produce-1024b-64kib-12p", 0.98);
        ofBefore(bars, "A user in 50 groups, against its own ACL: ", "user-groups-produce-1024b-64kib-12p", 0.97);
    }

    private static void tls(List<TargetRow> bars, String what, String name) {
        bars.add(TargetRow.kafka(what + "MiB/s", name, MIB_PER_SECOND, atLeast(1)));
        bars.add(TargetRow.kafka(what + "broker CPU s per GiB", name, CPU_PER_GIB, atMost(0.8)));
    }

    private static void ofBefore(List<TargetRow> bars, String what, String name, double ratio) {
        bars.add(TargetRow.alone(what + "MiB/s, ratio", name, RATE_RATIO, atLeast(ratio)));
        bars.add(TargetRow.alone(what + "broker CPU s per GiB, ratio", name, CPU_RATIO, new Goal.Told()));
    }
}
