package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in the recovery from a lost majority, which its simulation must detect.
final class RecoveryMutants {
    private RecoveryMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant(
                    "the oldest surviving log leads",
                    "RecoveryPlanner",
                    ".max(Comparator.<Survivor>",
                    ".min(Comparator.<Survivor>"),
            mutant(
                    "leader epochs do not skip ahead",
                    "RecoveryPlanner",
                    "log.lastEpoch()) + EPOCH_SKIP",
                    "log.lastEpoch()) + 1"),
            mutant(
                    "producer ids do not skip ahead",
                    "RecoveryPlanner",
                    "PRODUCER_ID_SKIP = 1_000_000_000",
                    "PRODUCER_ID_SKIP = 1",
                    73L),
            mutant(
                    "every survivor counts as in sync",
                    "RecoveryPlanner",
                    "inSync ? Status.IN_SYNC : Status.BEHIND",
                    "Status.IN_SYNC",
                    1L),
            mutant("topics do not regrow", "RecoveryPlanner", "fewestLeft < factor", "fewestLeft < 0"),
            mutant("open transactions stay open", "LogRepair", "!partition.log().open().isEmpty() &&", "false &&"),
            mutant("every open transaction is committed", "LogRepair", "outcomes.commits(open, partition)", "true"),
            mutant(
                    "the recovered cluster accepts old nodes",
                    "QuorumId",
                    "new QuorumId(clusterId, generation + 1, newRecoveryId)",
                    "this"));
}
