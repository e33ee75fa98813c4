package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.metadata.controller.recovery.RecoveredPartition;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs [RecoverySimulation] under many seeds, or only the one in `-Dsim.recovery.seed`.
@Tag("simulation")
class RecoverySimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.recovery.seeds", 50);

    @Test
    void aRecoveryKeepsWhatSurvivesAndTheClusterGrowsBack() {
        // Given
        Long only = Long.getLong("sim.recovery.seed");
        LongStream seeds = only == null ? LongStream.range(0, SEEDS) : LongStream.of(only);

        // When
        List<RecoverySimulation.Result> results = seeds.mapToObj(seed -> ShrunkCaps.call(seed, RecoverySimulation::run))
                .toList();

        // Then the seeds have covered each case
        assumeTrue(only == null, "too few seeds to reach all cases");
        assertThat(results.stream().flatMap(result -> result.statuses().stream()))
                .contains(
                        RecoveredPartition.Status.IN_SYNC,
                        RecoveredPartition.Status.BEHIND,
                        RecoveredPartition.Status.NO_REPLICA);
        assertThat(results).anyMatch(result -> result.endedTransactions() > 0);
    }
}
