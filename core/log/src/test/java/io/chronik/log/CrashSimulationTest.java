package io.chronik.log;

import org.junit.jupiter.api.Test;

class CrashSimulationTest {
    private static final int SEEDS = 300 * Integer.getInteger("test.scale", 1);

    @Test
    void keepsEverythingDurableThroughCrashes() {
        for (int seed = 0; seed < SEEDS; seed++) CrashSimulation.run(seed);
    }
}
