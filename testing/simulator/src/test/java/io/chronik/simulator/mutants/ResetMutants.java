package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in the resets of a share group, which the queue simulation must detect.
final class ResetMutants {
    private ResetMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant(
                    "a reset is acknowledged and not stored",
                    "SharePersister",
                    "states.get().reset(key, asked.stateEpoch(), asked.startOffset())",
                    "CompletableFuture.completedFuture(null)",
                    2L),
            mutant(
                    "a reset takes back no redriven jobs",
                    "GroupStore",
                    "return redriven.withdraw(key)",
                    "return CompletableFuture.completedFuture(key)",
                    6L),
            mutant("a leader that has missed a reset stays idle", "ActivePartition", "writer.confirm();", "", 133L));
}
