package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.sync.SyncCoverage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("essential")
class CrashSimulationTest {
    private static final int SEEDS = 300 * Integer.getInteger("test.scale", 1);
    private static final int QUICK_SEEDS = 7;

    @Test
    void someSeedsOfBothKindsPass() {
        for (int i = 0; i < QUICK_SEEDS; i++) {
            CrashSimulation.run(i);
            CrashSimulation.run(CrashSimulation.FIRST_OVERLAPPING_SEED + i);
        }
    }

    @Test
    @Tag("simulation")
    void keepsEverythingDurableThroughCrashes() {
        for (int seed = 0; seed < SEEDS; seed++) CrashSimulation.run(seed);
    }

    @Test
    @Tag("simulation")
    void keepsEverythingDurableWhileCommitsOverlapAndChangeTheirRoute() {
        SyncCoverage coverage = new SyncCoverage();

        for (int i = 0; i < SEEDS; i++) CrashSimulation.run(CrashSimulation.FIRST_OVERLAPPING_SEED + i, coverage);

        assertThat(SyncCoverage.Case.values())
                .allSatisfy(
                        each -> assertThat(coverage.count(each)).as("%s", each).isGreaterThanOrEqualTo(10));
    }
}
