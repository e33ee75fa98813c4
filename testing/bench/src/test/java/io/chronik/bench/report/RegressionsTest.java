package io.chronik.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegressionsTest {
    /// Against 300 in each pair.
    private static Regressions compared(String caseName, String metric, double... runs) {
        Results results = new Results(Map.of());
        for (double run : runs) {
            Measured before = Measured.of(Metric.CPU_PER_GIB, 1).with(metric, 300);
            results.add(caseName, Regressions.BEFORE, before);
            results.add(caseName, Cases.CHRONIK, before.with(metric, run));
        }
        return new Regressions(results);
    }

    private static List<String> lost(String caseName, String metric, double... runs) {
        return compared(caseName, metric, runs).of(caseName);
    }

    @Test
    void aRateIsLostWhenEveryPairHasLessThanTwoThirds() {
        assertThat(lost("app-full-16p", Metric.MIB_PER_SECOND, 199, 150)).hasSize(1);
        assertThat(lost("app-full-16p", Metric.MIB_PER_SECOND, 150, 201)).isEmpty();
    }

    @Test
    void aTimeIsLostWhenItIsHalfAsLongAgain() {
        assertThat(lost("start-stop", "startSeconds", 451)).hasSize(1);
        assertThat(lost("start-stop", "startSeconds", 449)).isEmpty();
    }

    @Test
    void aCaseOutsideTheHeadlineGetsItsRatios() {
        assertThat(compared("sync-64-on-1", Metric.RECORDS_PER_SECOND, 150, 300, 600)
                        .ratios("sync-64-on-1"))
                .containsExactly("sync-64-on-1 recordsPerSecond, now / before: 1.00 (0.50–2.00)");
        assertThat(lost("sync-64-on-1", Metric.RECORDS_PER_SECOND, Double.NaN)).hasSize(1);
    }

    @Test
    void whatCouldNotBeMeasuredDoesNotPass() {
        assertThat(lost("start-stop", "startSeconds", Double.NaN))
                .singleElement()
                .asString()
                .contains("not measured");
    }
}
