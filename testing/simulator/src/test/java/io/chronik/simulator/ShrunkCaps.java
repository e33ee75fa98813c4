package io.chronik.simulator;

import io.chronik.base.Cap;
import io.chronik.host.startup.ReachedCaps;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/// Runs a seed of a range with the [Cap]s of that seed, unless `-Dsim.caps=normal` is set. A test or a mutant that
/// calls a simulation directly has the normal caps, so a new cap does not change its run.
final class ShrunkCaps {
    private static final boolean IS_OFF = "normal".equals(System.getProperty("sim.caps"));
    private static final ScopedValue<Boolean> RUNNING = ScopedValue.newInstance();

    static {
        ReachedCaps.recordIfRequested();
    }

    private ShrunkCaps() {}

    static <T> T call(long seed, LongFunction<T> simulation) {
        if (IS_OFF) return simulation.apply(seed);
        return ScopedValue.where(RUNNING, true).call(() -> Cap.withSeed(seed, () -> simulation.apply(seed)));
    }

    static void run(long seed, LongConsumer simulation) {
        var _ = call(seed, _ -> {
            simulation.accept(seed);
            return true;
        });
    }

    /// The arguments of `./check --simulate` that repeat this thread's run.
    static String replayArguments(long seed) {
        return seed + (RUNNING.isBound() ? "" : " normal");
    }
}
