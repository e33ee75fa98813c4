package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `-Dsim.trash.seeds` seeds from `-Dsim.trash.first` on.
@Tag("simulation")
class TrashSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.trash.seeds", 36);
    private static final long FIRST = Long.getLong("sim.trash.first", 0);

    @Test
    void deletingRestoringAndPurgingTopicsBreaksNoInvariant() {
        List<TrashSimulation.Result> results = new ArrayList<>();
        List<String> failures = new ArrayList<>();

        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                results.add(ShrunkCaps.call(seed, TrashSimulation::run));
            } catch (AssertionError e) {
                failures.add(e.getMessage());
            }
        }

        assertThat(failures).isEmpty();
        assumeTrue(SEEDS >= 30, "too few seeds to reach all cases");
        assertThat(results.stream().mapToInt(TrashSimulation.Result::restores).sum())
                .isGreaterThan(SEEDS);
        assertThat(results).anyMatch(result -> result.purges() > 0).anyMatch(result -> result.outcomes() > 0);
    }
}
