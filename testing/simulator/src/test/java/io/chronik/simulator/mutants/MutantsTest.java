package io.chronik.simulator.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Shows that the simulation can fail: it must detect every mutant.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class MutantsTest {
    /// A change of the product changes what happens under a seed: then others have to find it.
    private static final int OTHER_SEEDS = Integer.getInteger("sim.mutant.seeds", 400);

    /// Fewer than `CrashSimulationTest` sees pass without a mutant.
    private static final int CRASH_SEEDS = 200;

    static List<Mutant> mutants() {
        return Mutants.ALL;
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFound(Mutant mutant) {
        // Given
        MutantCode code = MutantCode.of(mutant);
        LongStream seeds = LongStream.concat(
                mutant.seeds().stream().mapToLong(seed -> seed), Mutants.seeds(mutant, 0, OTHER_SEEDS));

        // When
        boolean found = seeds.anyMatch(seed -> code.run(seed).isPresent());

        // Then
        assertThat(found).isTrue();
    }

    static List<Mutant> tailMutants() {
        return TailMutants.ALL;
    }

    @ParameterizedTest
    @MethodSource("tailMutants")
    void isFoundByCrashes(Mutant mutant) {
        assertThat(crashesFind(mutant, 0)).isTrue();
    }

    static List<Mutant> journalMutants() {
        return JournalMutants.ALL;
    }

    @ParameterizedTest
    @MethodSource("journalMutants")
    void isFoundByCrashesOnASlowDisk(Mutant mutant) {
        assertThat(crashesFind(mutant, JournalMutants.FIRST_SEED)).isTrue();
    }

    private static boolean crashesFind(Mutant mutant, long firstSeed) {
        MutantCode code = MutantCode.of(mutant);
        return LongStream.concat(
                        mutant.seeds().stream().mapToLong(seed -> seed),
                        LongStream.range(firstSeed, firstSeed + CRASH_SEEDS))
                .anyMatch(seed -> code.runCrashes(seed).isPresent());
    }
}
