package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.simulator.machine.BadMachine;
import io.chronik.simulator.queues.model.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `-Dsim.queue.seeds` seeds from `-Dsim.first` on, or only the one in `-Dsim.seed`.
@Tag("simulation")
class QueueSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.queue.seeds", Integer.getInteger("sim.seeds", 1_000) / 8);
    private static final int MAX_REPORTED = 10;

    @Test
    void aQueueKeepsItsPromisesUnderEverySeed() throws InterruptedException {
        // Given
        long first = Long.getLong("sim.seed", Long.getLong("sim.first", 0));
        long end = System.getProperty("sim.seed") == null ? first + SEEDS : first + 1;
        AtomicLong next = new AtomicLong(first);
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        Set<Situation> situations = ConcurrentHashMap.newKeySet();
        AtomicLong finished = new AtomicLong();

        // When
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (long seed = next.getAndIncrement(); seed < end; seed = next.getAndIncrement()) {
                    try {
                        QueueSimulation.Result result =
                                ShrunkCaps.call(BadMachine.mixed(first, seed), QueueSimulation::run);
                        situations.addAll(result.situations());
                        finished.addAndGet(result.finishedCount());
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
        System.out.printf(
                "%d queue seeds from %d passed; %d records were finished%n", end - first, first, finished.get());
        assumeTrue(end - first >= 100, "too few seeds to reach all cases");
        assertThat(finished.get()).isGreaterThan(20 * (end - first));
        assertThat(situations).containsExactlyInAnyOrder(Situation.values());
    }

    @Test
    void aSkippedAbortedRecordMayBeDeliveredAfterAChangeToReadUncommitted() {
        assertThatNoException().isThrownBy(() -> QueueSimulation.run(1098));
    }

    @Test
    void aReplicaThatIsRemovedAndAddedAgainJoinsTheIsrWithItsFiles() {
        assertThatNoException().isThrownBy(() -> QueueSimulation.run(9758));
    }

    @Test
    void aRepeatedInitializationDoesNotEraseTheState() {
        for (long seed : List.of(42L, 84L)) assertThatNoException().isThrownBy(() -> QueueSimulation.run(seed));
    }
}
