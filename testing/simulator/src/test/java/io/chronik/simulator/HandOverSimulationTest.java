package io.chronik.simulator;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulation")
class HandOverSimulationTest {
    static LongStream seeds() {
        long first = Long.getLong("sim.handover.first", 0);
        return LongStream.range(first, first + Long.getLong("sim.handover.seeds", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void writesResumeAndNoClientIsReset(long seed) {
        ShrunkCaps.run(seed, HandOverSimulation::run);
    }
}
