package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in eligible leader replicas and in the comparison of logs, which seeds with a bad machine must
/// detect.
final class ElectionMutants {
    private ElectionMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant(
                    "a replica is believed after an unclean start",
                    "NodeLifecycle",
                    "before.get().epoch() == process.cleanEpoch()",
                    "true",
                    1_000_006L),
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
                    1_000_006L),
            mutant(
                    "a crashed replica stays eligible",
                    "Elr",
                    "if (!eligible.contains(node)) return this;",
                    "if (true) return this;",
                    1_000_057L),
            mutant(
                    "a replica that lagged becomes eligible",
                    "PartitionImage",
                    "isr.contains(node) || elr.eligible().contains(node)",
                    "!elr.lastKnown().contains(node)",
                    1_000_003L));
}
