package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.simulator.links.SimulatedLink.Outcome;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs a tenth as many seeds as [ClusterSimulationTest], or only the one in `-Dsim.seed`.
@Tag("simulation")
class LinkSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.seeds", 1_000) / 10;
    private static final int MAX_REPORTED = 10;

    @Test
    void aMirrorHasItsSourcesRecordsUnderEverySeed() {
        // Given
        long first = Long.getLong("sim.seed", Long.getLong("sim.first", 0));
        long end = System.getProperty("sim.seed") == null ? first + SEEDS : first + 1;
        List<String> failures = new ArrayList<>();
        Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);

        // When
        for (long seed = first; seed < end && failures.size() < MAX_REPORTED; seed++) {
            try {
                outcomes.add(ShrunkCaps.call(seed, LinkSimulation::run));
            } catch (AssertionError e) {
                failures.add(e.getMessage());
            }
        }

        // Then
        assertThat(failures).isEmpty();
        assumeTrue(end - first >= 100, "too few seeds to reach all cases");
        assertThat(outcomes).containsExactlyInAnyOrder(Outcome.values());
    }
}
