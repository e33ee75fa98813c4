package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.simulator.machine.BadMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs many seeds, or only the one in `-Dsim.seed`.
@Tag("simulation")
class ClusterSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.seeds", 1_000);
    private static final int MAX_REPORTED = 10;

    @Test
    void damageInRecordsThatTheOtherReplicasHaveDeletedHealsByItself() {
        assertThatNoException().isThrownBy(() -> Simulation.run(1_001_369));
    }

    @Test
    void keepsItsPromisesUnderEverySeed() throws InterruptedException {
        // Given
        long first = Long.getLong("sim.seed", Long.getLong("sim.first", 0));
        long end = System.getProperty("sim.seed") == null ? first + SEEDS : first + 1;
        AtomicLong next = new AtomicLong(first);
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        AtomicLong acked = new AtomicLong();
        AtomicLong committedOffsets = new AtomicLong();
        AtomicLong committedTransactions = new AtomicLong();

        // When
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (long seed = next.getAndIncrement(); seed < end; seed = next.getAndIncrement()) {
                    try {
                        Simulation.Result result = ShrunkCaps.call(BadMachine.mixed(first, seed), Simulation::run);
                        acked.addAndGet(result.acked());
                        committedOffsets.addAndGet(result.committedOffsets());
                        committedTransactions.addAndGet(result.committedTransactions());
                    } catch (AssertionError e) {
                        failures.add(e.getMessage());
                    }
                    if (failures.size() >= MAX_REPORTED) return;
                }
            }));
        }
        for (Thread thread : threads) thread.join();

        // Then
        assertThat(failures).isEmpty();
        assertThat(acked.get()).isGreaterThan(end - first);
        assumeTrue(end - first > 100, "too few seeds to reach all cases");
        assertThat(committedOffsets.get()).isGreaterThan(end - first);
        assertThat(committedTransactions.get()).isGreaterThan(end - first);
    }
}
