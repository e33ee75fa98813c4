package io.chronik.bench.report;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.load.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds headline figures in which this build is more than a third worse than another one in every pair of runs. A
/// busy machine spoils only some pairs, while a code change affects all of them.
public record Regressions(Results results) {
    /// The other one, as a broker of the results.
    public static final String BEFORE = "before";

    private static final double LEAST_KEPT = 2.0 / 3;

    /// In words. Only headline figures are judged, but a case that no pair has measured always counts as lost.
    public List<String> of(String caseName) {
        if (ratios(caseName).isEmpty()) return new ArrayList<>(List.of("LOST " + caseName + ": not measured"));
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

    /// A line for each figure of the case that the targets table has: this build divided by the other one.
    public List<String> ratios(String caseName) {
        return TargetRows.all().stream()
                .filter(row -> row.caseName().equals(caseName)
                        || row.against().equals(new TargetRow.Against.OtherCase(caseName)))
                .map(TargetRow::metric)
                .distinct()
                .flatMap(metric -> ratio(caseName, metric).stream())
                .toList();
    }

    private Optional<String> ratio(String caseName, String metric) {
        List<Double> now = results.values(caseName, Cases.CHRONIK, metric);
        List<Double> before = results.values(caseName, BEFORE, metric);
        return Statistics.of(Statistics.ratios(now, before))
                .map(ratio -> caseName + " " + metric + ", now / before: " + ratio.withRange());
    }

    private static String seen(List<Double> values) {
        return Statistics.of(values).map(Statistics::withRange).orElse("not measured");
    }
}
