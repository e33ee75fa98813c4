package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in holds, which the combined simulation must detect.
final class HoldMutants {
    private HoldMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant("retention ignores holds", "HoldKind", "isRetention || deleter == Deleter.COMPACTION", "false"),
            mutant(
                    "jobs in the store are not searched",
                    "LogScan",
                    "partition.view().whole()",
                    "partition.view().log()"));
}
