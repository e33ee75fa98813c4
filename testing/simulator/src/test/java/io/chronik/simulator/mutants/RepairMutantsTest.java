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

/// Shows that the simulation notices when damage is served, overlooked or repaired wrongly.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class RepairMutantsTest {
    private static final int SEEDS = Integer.getInteger("sim.mutant.seeds", 1_000);

    static List<Mutant> mutants() {
        return List.of(
                mutant(
                        "a read trusts the file",
                        "SliceFinder",
                        "if (isOnlyFromMemory(fromOffset, recent))",
                        "if (!state.damaged())"),
                mutant(
                        "a checksum is not verified",
                        "BatchVerifier",
                        "!scanner.batchAt(position) ||",
                        "!scanner.headerAt(position) ||"),
                mutant("a slice goes on over damage", "SliceFinder", "&& cursor.hole() == null", ""),
                mutant(
                        "a missing file is taken for compaction",
                        "SegmentRecovery",
                        "reportMissing(base);",
                        "expectedOffset = base;"),
                mutant(
                        "a repair drops what it could not get",
                        "SegmentRepair",
                        "else if (to > log.startOffset()) leave(hole, to, out);",
                        "else if (true) {}",
                        1_000_032L));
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
