package io.chronik.simulator.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Shows that the queue simulation can fail: it must detect every mutant.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class QueueMutantsTest {
    /// For when a change of the product has changed what happens under the noted seeds.
    private static final int OTHER_SEEDS = Integer.getInteger("sim.mutant.seeds", 1_000);

    static List<Mutant> mutants() {
        return QueueMutants.ALL;
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFound(Mutant mutant) {
        MutantCode code = MutantCode.of(mutant);
        LongStream seeds =
                LongStream.concat(mutant.seeds().stream().mapToLong(seed -> seed), LongStream.range(0, OTHER_SEEDS));

        assertThat(seeds.anyMatch(seed -> code.runQueue(seed).isPresent())).isTrue();
    }
}
