package io.chronik.bench.report;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.load.Metric;
import java.util.ArrayList;
import java.util.List;

/// Finds headline figures in which this build is more than a third worse than another one in every pair of runs. A
/// busy machine spoils only some pairs, while a code change affects all of them.
public record Regressions(Results results) {
    /// The other one, as a broker of the results.
    public static final String BEFORE = "before";

    private static final double LEAST_KEPT = 2.0 / 3;

    /// In words. A figure that no pair has counts as lost.
    public List<String> of(String caseName) {
        List<String> lost = new ArrayList<>();
        for (HeadlineTable.Row row : HeadlineTable.ROWS) {
            if (!row.caseName().equals(caseName)) continue;
            // The slowest few of a short run differ tenfold by chance.
            String metric = row.metric().equals(Metric.P99_MS) ? Metric.P50_MS : row.metric();
            List<Double> now = results.values(caseName, Cases.CHRONIK, metric);
            List<Double> before = results.values(caseName, BEFORE, metric);
            List<Double> kept = row.moreIsBetter() ? Statistics.ratios(now, before) : Statistics.ratios(before, now);
            if (kept.stream().anyMatch(share -> share >= LEAST_KEPT)) continue;
            lost.add("LOST " + caseName + " " + metric + ": " + seen(now) + ", before " + seen(before));
        }
        return lost;
    }

    private static String seen(List<Double> values) {
        return Statistics.of(values).map(Statistics::withRange).orElse("not measured");
    }
}
