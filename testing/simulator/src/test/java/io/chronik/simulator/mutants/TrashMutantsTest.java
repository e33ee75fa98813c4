package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Deliberate bugs in deleting, restoring and purging topics, which `TrashSimulation` must detect.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class TrashMutantsTest {
    private static final int SEEDS = 200;

    static List<Mutant> mutants() {
        return List.of(
                mutant(
                        "a replica that was out of sync is restored into the ISR",
                        "RestoredPartitions",
                        "trashed.isr().stream().filter(complete::contains)",
                        "trashed.replicas().stream()"),
                mutant("a restore keeps the leader epoch", "TrashCommandApplier", "lastEpoch + 1", "lastEpoch"),
                mutant(
                        "a start quarantines trashed topics",
                        "ReplicaLifecycle",
                        "if (trashed.isNeeded(stored, image)) continue;",
                        "if (trashed.isNeeded(stored, image) && image.topic(stored.topicId()).isPresent()) continue;",
                        1L),
                mutant(
                        "a purge leaves the files",
                        "TrashedReplicas",
                        "store.closed().delete(stored.topicId(), stored.partition());",
                        ""),
                mutant(
                        "an interrupted transaction is always aborted",
                        "RestoredTransactions",
                        "!outcome.commits()",
                        "true",
                        9L));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFound(Mutant mutant) {
        MutantCode code = MutantCode.of(mutant);
        LongStream seeds =
                LongStream.concat(mutant.seeds().stream().mapToLong(seed -> seed), LongStream.range(0, SEEDS));

        assertThat(seeds.anyMatch(seed -> code.runTrash(seed).isPresent())).isTrue();
    }
}
