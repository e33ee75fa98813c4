package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.simulator.machine.BadMachine;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `-Dsim.absence.seeds` seeds from `-Dsim.absence.first` on.
@Tag("simulation")
class AbsenceSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.absence.seeds", 60);
    private static final long FIRST = Long.getLong("sim.absence.first", 0);

    @Test
    void everyReplicaHasTheLatestValuesAndOutcomesAfterMonthsWithLongAbsences() {
        List<AbsenceSimulation.Result> results = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(seed -> ShrunkCaps.call(BadMachine.mixed(FIRST, seed), AbsenceSimulation::run))
                .toList();

        assumeTrue(SEEDS >= 50, "too few seeds to reach all cases");
        assertThat(results).anyMatch(result -> result.days() > 120 && result.longestAbsenceDays() > 30);
        assertThat(results).anyMatch(AbsenceSimulation.Result::hasExpiredOffsets);
        assertThat(results).anyMatch(AbsenceSimulation.Result::wasVolumeAwaited);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "2014, a truncation after a restart made producers expire and a retry was written twice",
        "1000628, the same gave a producer a sequence error",
        "1236, a late verification opened a transaction of a forgotten producer",
        "3246, the truncated marker of an expired producer left its transaction closed",
        "1000711, the high watermark restarts below the marker of a compacted transaction"
    })
    void aSeedThatOnceFailedPasses(long seed, String cause) {
        assertThatCode(() -> AbsenceSimulation.run(seed)).as(cause).doesNotThrowAnyException();
    }

    @Test
    void queuesTiersAndTheTrashKeepTheirPromisesWhileANodeIsAwayBeyondRetention() {
        List<CombinedSimulation.Result> results = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(seed -> ShrunkCaps.call(BadMachine.mixed(FIRST, seed), CombinedSimulation::runWithAbsence))
                .toList();

        assumeTrue(SEEDS >= 50, "too few seeds to reach all cases");
        assertThat(results).anyMatch(result -> result.expiredCount() > 0 && result.finishedCount() > 20);
    }
}
