package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.chronik.simulator.machine.BadMachine;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The first seeds of each simulation, for `./check`. A simulation throws if one of its invariants breaks. The classes
/// with the tag `simulation` run many more, and check that they reach all cases.
@Tag("essential")
class SomeSeedsTest {
    @Test
    void ofTheCluster() {
        long acked = LongStream.range(0, 6)
                .map(seed -> ShrunkCaps.call(BadMachine.mixed(0, seed), Simulation::run)
                        .acked())
                .sum();

        assertThat(acked).isPositive();
    }

    @Test
    void ofQueues() {
        assertPass(2, QueueSimulation::run);
    }

    @Test
    void ofTiers() {
        assertPass(2, TierSimulation::run);
    }

    @Test
    void ofAllStorageFeaturesTogether() {
        assertPass(1, CombinedSimulation::run);
    }

    @Test
    void ofLongAbsences() {
        assertPass(2, AbsenceSimulation::run);
    }

    @Test
    void ofLinks() {
        assertPass(2, LinkSimulation::run);
    }

    @Test
    void ofTheTrash() {
        assertPass(1, TrashSimulation::run);
    }

    @Test
    void ofBalancing() {
        assertPass(1, BalancingSimulation::run);
    }

    @Test
    void ofRecovery() {
        assertPass(1, RecoverySimulation::run);
    }

    @Test
    void ofHandOvers() {
        assertPass(1, HandOverSimulation::run);
    }

    private static void assertPass(int seeds, LongConsumer simulation) {
        assertThatNoException()
                .isThrownBy(() -> LongStream.range(0, seeds).forEach(seed -> ShrunkCaps.run(seed, simulation)));
    }
}
