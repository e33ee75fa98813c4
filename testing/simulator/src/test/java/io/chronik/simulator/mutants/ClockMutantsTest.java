package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.simulator.machine.BadMachine;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Deliberate bugs in the comparison of clocks, which the seeds with a wrong clock must detect.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class ClockMutantsTest {
    private static final int SEEDS = 400;

    static List<Mutant> mutants() {
        return List.of(
                mutant(
                        "a node believes its own clock",
                        "ClusterClock",
                        "Math.clamp(ownOffsetMs, lowMs, highMs)",
                        "ownOffsetMs"),
                mutant(
                        "retention does not wait for a second clock",
                        "ClusterClock",
                        "if (!isConfirmed) return UNCONFIRMED;",
                        "",
                        1_000_043L),
                mutant(
                        "the latest clock decides",
                        "ClusterClock",
                        "sorted[(sorted.length - 1) / 2], sorted[sorted.length / 2]",
                        "sorted[sorted.length - 1], Long.MAX_VALUE"));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFound(Mutant mutant) {
        MutantCode code = MutantCode.of(mutant);
        LongStream seeds = LongStream.concat(
                mutant.seeds().stream().mapToLong(seed -> seed),
                LongStream.range(BadMachine.FIRST_SEED, BadMachine.FIRST_SEED + SEEDS));

        assertThat(seeds.anyMatch(seed -> code.run(seed).orElse("").contains("C1:")))
                .isTrue();
    }
}
