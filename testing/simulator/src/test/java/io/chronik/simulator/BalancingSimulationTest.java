package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs a fortieth as many seeds as [ClusterSimulationTest], or only the one in `-Dsim.seed`.
@Tag("simulation")
class BalancingSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.seeds", 1_000) / 40;

    @Test
    void aJoinEndsBalancedAndLosesNothingUnderEverySeed() {
        // Given
        long first = Long.getLong("sim.seed", Long.getLong("sim.first", 0));
        long end = System.getProperty("sim.seed") == null ? first + SEEDS : first + 1;
        List<String> failures = new ArrayList<>();
        int movesUnderFaults = 0;

        // When
        for (long seed = first; seed < end; seed++) {
            try {
                movesUnderFaults += ShrunkCaps.call(seed, BalancingSimulation::run);
            } catch (AssertionError e) {
                failures.add(e.getMessage());
            }
        }

        // Then
        assertThat(failures).isEmpty();
        assumeTrue(end - first >= 20, "too few seeds to reach all cases");
        assertThat(movesUnderFaults).isGreaterThanOrEqualTo(SEEDS);
    }
}
