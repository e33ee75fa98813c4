package io.chronik.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MergedRunsTest {
    private static final String LONG = "sustained-1024b-64kib-12p";
    private static final Map<String, Object> HERE = Map.of("commit", "a", "cores", "2");

    private static Results pair(Map<String, Object> facts, String name, double chronik, double kafka) {
        Results results = new Results(facts);
        results.add(name, "chronik", Measured.of(Metric.MIB_PER_SECOND, chronik));
        results.add(name, "kafka", Measured.of(Metric.MIB_PER_SECOND, kafka));
        return results;
    }

    private static List<Double> ratios(String name, Results... newestFirst) {
        Results newest = MergedRuns.joined(List.of(newestFirst)).getFirst();
        return Statistics.ratios(
                newest.values(name, "chronik", Metric.MIB_PER_SECOND),
                newest.values(name, "kafka", Metric.MIB_PER_SECOND));
    }

    @Test
    void pairsOfOneCommitAddUp() {
        assertThat(ratios(LONG, pair(HERE, LONG, 200, 100), pair(HERE, LONG, 30, 10)))
                .containsExactly(2.0, 3.0);
    }

    @Test
    void thoseOfAnotherCommitOrMachineDoNot() {
        Results commit = pair(Map.of("commit", "b", "cores", "2"), LONG, 30, 10);
        Results machine = pair(Map.of("commit", "a", "cores", "8"), LONG, 40, 10);

        assertThat(ratios(LONG, pair(HERE, LONG, 200, 100), commit, machine)).containsExactly(2.0);
    }

    @Test
    void ofAShortLoadOnlyTheNewestCount() {
        String name = "consume-2gib";

        assertThat(ratios(name, pair(HERE, name, 200, 100), pair(HERE, name, 30, 10)))
                .containsExactly(2.0);
    }

    @Test
    void aSittingWithoutThePeerShiftsNoPair() {
        Results alone = new Results(HERE);
        alone.add(LONG, "chronik", Measured.of(Metric.MIB_PER_SECOND, 1000));

        assertThat(ratios(LONG, pair(HERE, LONG, 200, 100), alone, pair(HERE, LONG, 30, 10)))
                .containsExactly(2.0, 3.0);
    }
}
