package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Faults that releases have had. Free seeds, which aim at none of them, must detect them.
final class ReleasedMutants {
    private ReleasedMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant(
                    "released: compaction removes the first batch of an epoch",
                    "KeptHeaders",
                    "return hasOneOf(epochOffsets, batch);",
                    "return false;"),
            mutant(
                    "released: a replica that has missed tombstones goes on",
                    "LogCompaction",
                    "source.purgedEndOffset() <= safeOffset",
                    "safeOffset >= 0"),
            mutant(
                    "released: a repair mixes two compactions",
                    "SegmentRepair",
                    "&& !level.mixesWith(patchLevel)",
                    "&& false"),
            mutant(
                    "released: a truncation dates producers to 1970",
                    "SegmentedLog",
                    "Math.max(openedMs, lastAppendMs)",
                    "lastAppendMs"),
            mutant(
                    "released: a gap belongs to the batch before it",
                    "SegmentFile",
                    "followsGap ? null : recent",
                    "recent"));
}
