package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.config.SyncRoute;
import io.chronik.log.sync.RouteSetting;
import io.chronik.log.sync.SyncCoverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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

    @ParameterizedTest
    @EnumSource
    @Tag("simulation")
    void keepsEverythingDurableOnAFixedRoute(SyncRoute route) {
        List<SyncRoute> taken = new ArrayList<>();
        RouteSetting setting = new RouteSetting(taken::add);
        setting.fix(route);

        for (int i = 0; i < SEEDS / 10; i++) CrashSimulation.runOn(setting, CrashSimulation.FIRST_OVERLAPPING_SEED + i);

        // New segments bypass the journal, and these logs have many.
        boolean isJournaled = route == SyncRoute.JOURNAL || route == SyncRoute.OVERLAPPED;
        assertThat(Collections.frequency(taken, route)).isGreaterThan(taken.size() / 3);
        if (!isJournaled) assertThat(taken).containsOnly(route);
        if (route == SyncRoute.JOURNAL) assertThat(taken).doesNotContain(SyncRoute.OVERLAPPED);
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
