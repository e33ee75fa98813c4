package io.chronik.simulator;

import io.chronik.log.config.LogStoreOptions;
import io.chronik.simulator.environment.SeededRandom;

/// The internal caps of a simulated cluster's logs. From [#FIRST_SMALL_SEED] on, they are so small that a run exceeds
/// them. Lower seeds keep the runs that tests and mutants name.
record Caps(int openFiles, long indexCacheBytes, int compactionKeys) {
    static final long FIRST_SMALL_SEED = 10_000_000;

    static Caps of(long seed) {
        if (seed < FIRST_SMALL_SEED)
            return new Caps(100, 1 << 20, LogStoreOptions.defaults().compactionKeys());
        SeededRandom chance = new SeededRandom(seed, "caps");
        return new Caps((int) chance.between(2, 20), chance.between(0, 8_000), (int) chance.between(8, 32));
    }
}
