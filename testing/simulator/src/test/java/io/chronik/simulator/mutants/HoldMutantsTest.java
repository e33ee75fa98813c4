package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.simulator.CombinedSimulation;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Deliberate bugs in holds, which the combined simulation must detect.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class HoldMutantsTest {
    private static final int OTHER_SEEDS = Integer.getInteger("sim.mutant.seeds", 1_000);

    static List<Mutant> mutants() {
        return List.of(
                mutant(
                        "retention ignores holds",
                        "HoldKind",
                        "isRetention || deleter == Deleter.COMPACTION",
                        "false",
                        1L),
                mutant(
                        "jobs in the store are not searched",
                        "LogScan",
                        "partition.view().whole()",
                        "partition.view().log()",
                        43L));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFound(Mutant mutant) {
        MutantCode code = MutantCode.of(mutant);
        LongStream seeds =
                LongStream.concat(mutant.seeds().stream().mapToLong(seed -> seed), LongStream.range(0, OTHER_SEEDS));

        assertThat(seeds.anyMatch(seed -> code.run(CombinedSimulation.class.getName(), seed)
                        .filter(failure -> failure.contains("Q12"))
                        .isPresent()))
                .isTrue();
    }
}
