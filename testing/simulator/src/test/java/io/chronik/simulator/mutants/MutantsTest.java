package io.chronik.simulator.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.simulator.HandOverSimulation;
import io.chronik.simulator.machine.BadMachine;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Shows that the simulation can fail: it must detect every mutant. `-Dsim.mutant=REGEX` selects some by their names.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class MutantsTest {
    /// A change of the product changes what happens under the noted seeds. Then others have to find the mutant.
    private static final int OTHER_SEEDS = Integer.getInteger("sim.mutant.seeds", 1_000);
    /// Fewer than `CrashSimulationTest` sees pass without a mutant.
    private static final int CRASH_SEEDS = 200;
    private static final String CRASHES = "io.chronik.log.CrashSimulation";

    /// @param symptom a part of the failure's message
    record Search(Mutant mutant, String simulation, long firstSeed, String symptom) {}

    static Stream<Search> searches() {
        return Stream.of(
                        in("free", 0, "", ReleasedMutants.ALL),
                        in("backup", 0, "N2:", ReleasedMutants.OF_BACKUPS),
                        in("tiered_recovery", 0, "R9:", ReleasedMutants.OF_RECOVERIES),
                        in("cluster", 0, "", Mutants.general()),
                        in("cluster", 0, "", TransactionMutants.ALL),
                        in("cluster", BadMachine.FIRST_SEED, "C1:", ClockMutants.ALL),
                        in("cluster", BadMachine.FIRST_SEED, "", ElectionMutants.ALL),
                        in("cluster", BadMachine.FIRST_SEED, "", RepairMutants.ALL),
                        in("queue", 0, "", QueueMutants.ALL),
                        in("queue", 0, "", ResetMutants.ALL),
                        in("queue", 0, "", ReleasedMutants.OF_QUEUES),
                        in("tiers", 0, "", TierMutants.ALL),
                        in("combined", 0, "Q12:", HoldMutants.ALL),
                        in("absence", 0, "", AbsenceMutantsTest.mutants()),
                        in("link", 0, "", LinkMutants.ALL),
                        in("standby", 0, "", LinkMutants.OF_OFFSETS),
                        in("balancing", 0, "", BalancingMutants.ALL),
                        in("trash", 0, "", TrashMutants.ALL),
                        in("space", 0, "", SpaceMutants.ALL),
                        in("recovery", 0, "", RecoveryMutants.ALL),
                        in(HandOverSimulation.class.getName(), 0, "", HandOverMutants.ALL),
                        in(CRASHES, 0, "", TailMutants.ALL),
                        in(CRASHES, JournalMutants.FIRST_SEED, "", JournalMutants.ALL))
                .flatMap(searches -> searches)
                .filter(search -> search.mutant.name().matches(System.getProperty("sim.mutant", ".*")));
    }

    private static Stream<Search> in(String simulation, long firstSeed, String symptom, List<Mutant> mutants) {
        return mutants.stream().map(mutant -> new Search(mutant, simulation, firstSeed, symptom));
    }

    @ParameterizedTest
    @MethodSource("searches")
    void isFound(Search search) {
        // Given
        MutantCode code = MutantCode.of(search.mutant);
        int count = search.simulation.equals(CRASHES) ? CRASH_SEEDS : OTHER_SEEDS;
        Stream<Long> seeds = Stream.concat(
                search.mutant.seeds().stream(),
                LongStream.range(search.firstSeed, search.firstSeed + count).boxed());

        // When
        Optional<String> failure = seeds.flatMap(seed -> code.run(search.simulation, seed).stream())
                .filter(message -> message.contains(search.symptom))
                .findFirst();

        // Then
        assertThat(failure).as(search.mutant.name()).isPresent();
        System.out.printf("mutant \"%s\" %s: %.300s%n", search.mutant, search.mutant.seeds(), failure.orElseThrow());
    }
}
