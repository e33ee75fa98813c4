package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.simulator.RecoverySimulation;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Deliberate bugs in the recovery from a lost majority, which its simulation must detect.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class RecoveryMutantsTest {
    private static final int OTHER_SEEDS = Integer.getInteger("sim.mutant.seeds", 400);

    static List<Mutant> mutants() {
        return List.of(
                mutant(
                        "the oldest surviving log leads",
                        "RecoveryPlanner",
                        ".max(Comparator.comparing(survivor",
                        ".min(Comparator.comparing(survivor"),
                mutant(
                        "leader epochs do not skip ahead",
                        "RecoveryPlanner",
                        "log.lastEpoch()) + EPOCH_SKIP",
                        "log.lastEpoch()) + 1",
                        2L),
                mutant(
                        "producer ids do not skip ahead",
                        "RecoveryPlanner",
                        "PRODUCER_ID_SKIP = 1_000_000_000",
                        "PRODUCER_ID_SKIP = 1",
                        158L),
                mutant(
                        "every survivor counts as in sync",
                        "RecoveryPlanner",
                        "inSync ? Status.IN_SYNC : Status.BEHIND",
                        "Status.IN_SYNC",
                        3L),
                mutant("topics do not regrow", "RecoveryPlanner", "fewestLeft < factor", "fewestLeft < 0"),
                mutant(
                        "open transactions stay open",
                        "LogRepair",
                        "!partition.log().open().isEmpty() &&",
                        "false &&",
                        0L),
                mutant(
                        "every open transaction is committed",
                        "LogRepair",
                        "outcomes.commits(open, partition)",
                        "true",
                        0L),
                mutant(
                        "the recovered cluster accepts old nodes",
                        "QuorumId",
                        "new QuorumId(clusterId, generation + 1, newRecoveryId)",
                        "this"));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFound(Mutant mutant) {
        // Given
        MutantCode code = MutantCode.of(mutant);
        LongStream seeds =
                LongStream.concat(mutant.seeds().stream().mapToLong(seed -> seed), LongStream.range(0, OTHER_SEEDS));

        // When
        Optional<String> found = seeds.mapToObj(seed -> code.run(RecoverySimulation.class.getName(), seed))
                .flatMap(Optional::stream)
                .findFirst();

        // Then

        assertThat(found).isPresent();
    }
}
