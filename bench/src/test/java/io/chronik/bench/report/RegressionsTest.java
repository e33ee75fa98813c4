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
    private static List<String> lost(String caseName, String metric, double... runs) {
        Results results = new Results(Map.of());
        for (double run : runs) {
            results.add(caseName, Regressions.BEFORE, Measured.of(metric, 300));
            results.add(caseName, Cases.CHRONIK, Measured.of(metric, run));
        }
        return new Regressions(results).of(caseName);
    }

    @Test
    void aRateIsLostWhenEveryPairHasLessThanTwoThirds() {
        assertThat(lost("sync-64-on-1", Metric.RECORDS_PER_SECOND, 199, 150)).hasSize(1);
        assertThat(lost("sync-64-on-1", Metric.RECORDS_PER_SECOND, 150, 201)).isEmpty();
    }

    @Test
    void aTimeIsLostWhenItIsHalfAsLongAgain() {
        assertThat(lost("start-stop", "startSeconds", 451)).hasSize(1);
        assertThat(lost("start-stop", "startSeconds", 449)).isEmpty();
    }

    @Test
    void whatCouldNotBeMeasuredDoesNotPass() {
        assertThat(lost("start-stop", "startSeconds", Double.NaN))
                .singleElement()
                .asString()
                .contains("not measured");
    }
}
