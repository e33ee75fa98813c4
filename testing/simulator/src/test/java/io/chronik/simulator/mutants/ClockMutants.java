package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in the comparison of clocks, which the seeds with a wrong clock must detect.
final class ClockMutants {
    private ClockMutants() {}

    static final List<Mutant> ALL = List.of(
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
                    1_000_086L),
            mutant(
                    "the latest clock decides",
                    "ClusterClock",
                    "sorted[(sorted.length - 1) / 2], sorted[sorted.length / 2]",
                    "sorted[sorted.length - 1], Long.MAX_VALUE"));
}
