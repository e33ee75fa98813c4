package io.chronik.bench.report;

import io.chronik.bench.cases.QuotaLoads;
import java.util.List;

/// The targets for the accuracy of quotas.
final class QuotaTargets {
    private QuotaTargets() {}

    static void addTo(List<TargetRow> bars) {
        both(bars, "a producer", QuotaLoads.PRODUCE);
        both(bars, "a consumer", QuotaLoads.CONSUME);
    }

    private static void both(List<TargetRow> bars, String who, String caseName) {
        String what = who + " with a quota of 4 MiB/s that wants more: ";
        bars.add(TargetRow.kafka(what + "gets, of that", caseName, QuotaLoads.PART_OF_RATE, new Goal.Told()));
        bars.add(TargetRow.alone(what + "off by", caseName, QuotaLoads.OFF_BY, Goal.atMost(0.1)));
    }
}
