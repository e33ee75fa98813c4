package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.sync.SyncCoverage;
import org.junit.jupiter.api.Test;

class CrashSimulationTest {
    private static final int SEEDS = 300 * Integer.getInteger("test.scale", 1);

    @Test
    void keepsEverythingDurableThroughCrashes() {
        for (int seed = 0; seed < SEEDS; seed++) CrashSimulation.run(seed);
    }

    @Test
    void keepsEverythingDurableWhileCommitsOverlapAndChangeTheirRoute() {
        SyncCoverage coverage = new SyncCoverage();

        for (int i = 0; i < SEEDS; i++) CrashSimulation.run(CrashSimulation.FIRST_OVERLAPPING_SEED + i, coverage);

        assertThat(SyncCoverage.Case.values())
                .allSatisfy(
                        each -> assertThat(coverage.count(each)).as("%s", each).isGreaterThanOrEqualTo(10));
    }
}
