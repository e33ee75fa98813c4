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

/// Deliberate bugs in eligible leader replicas and in the comparison of logs, which seeds with a bad machine must
/// detect.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class ElectionMutantsTest {
    private static final int SEEDS = 300;

    static List<Mutant> mutants() {
        return List.of(
                mutant(
                        "a replica is believed after an unclean start",
                        "NodeLifecycle",
                        "before.get().epoch() == process.cleanEpoch()",
                        "true",
                        1_000_007L),
                mutant(
                        "the first candidate that returns leads",
                        "partitions/LogComparison",
                        "Math.min(2, all)",
                        "1",
                        1_000_057L),
                mutant(
                        "the shorter log wins",
                        "partitions/LogComparison",
                        ".thenComparingLong(LogEnd::endOffset)",
                        ".thenComparingLong(log -> -log.endOffset())",
                        1_000_017L),
                mutant(
                        "a crashed replica stays eligible",
                        "Elr",
                        "if (!eligible.contains(node)) return this;",
                        "if (true) return this;",
                        1_000_007L),
                mutant(
                        "a replica that lagged becomes eligible",
                        "PartitionImage",
                        "isr.contains(node) || elr.eligible().contains(node)",
                        "!elr.lastKnown().contains(node)",
                        1_000_024L));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFound(Mutant mutant) {
        MutantCode code = MutantCode.of(mutant);
        LongStream seeds = LongStream.concat(
                mutant.seeds().stream().mapToLong(seed -> seed),
                LongStream.range(BadMachine.FIRST_SEED, BadMachine.FIRST_SEED + SEEDS));

        assertThat(seeds.anyMatch(seed -> code.run(seed).isPresent())).isTrue();
    }
}
