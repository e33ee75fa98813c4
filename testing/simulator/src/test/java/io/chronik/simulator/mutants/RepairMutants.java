package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Shows that the simulation notices when damage is served, overlooked or repaired wrongly.
final class RepairMutants {
    private RepairMutants() {}

    static final List<Mutant> ALL = List.of(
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
                    1_000_004L));
}
