package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in overlapped and torn writes of the commit journal, which the crash simulation of `log` must detect
/// with its overlapping seeds.
final class JournalMutants {
    private JournalMutants() {}

    /// `CrashSimulation.FIRST_OVERLAPPING_SEED`.
    static final long FIRST_SEED = 1_000_000;

    static final Mutant OVERTAKEN_WRITE_IS_DAMAGE =
            mutant("an overtaken write is damage", "JournalReplay", " - newest.unfinished()", "");
    static final Mutant RESET_OVERTAKES_WRITE = mutant(
            "a reset overtakes a write",
            "CommitJournal",
            "file.isSyncing() || file.isWriting()",
            "file.isSyncing()",
            1_000_018L);
    static final Mutant NEEDED_HALF_IS_REUSED = mutant(
            "a half that the newest record needs is reused",
            "JournalFile",
            "declaredFrom < active.neededFrom",
            "false",
            1_000_012L);
    static final Mutant START_OVERWRITES_FIRST_PAGE = mutant(
            "a start overwrites the first page at once",
            "CommitJournal",
            "end.freePosition() > 0",
            "false",
            1_000_035L);

    static final List<Mutant> ALL = List.of(
            OVERTAKEN_WRITE_IS_DAMAGE,
            RESET_OVERTAKES_WRITE,
            NEEDED_HALF_IS_REUSED,
            START_OVERWRITES_FIRST_PAGE,
            mutant(
                    "old halves switch during a write",
                    "CommitJournal",
                    "if (half == file.active()) await(file::isWriting);",
                    "",
                    1_000_119L),
            mutant(
                    "writes in progress share a buffer",
                    "JournalWrites",
                    "sequence % OverlapPolicy.MAX_WRITES",
                    "sequence % 2"),
            mutant(
                    "a record names no unfinished write",
                    "JournalWrites",
                    "(int) (sequence - sequences.first())",
                    "sequences.size()",
                    1_000_041L),
            mutant(
                    "a failed overlapped write stops nothing",
                    "CommitJournal",
                    "stopOnFailure(record.write());",
                    "record.write().run();",
                    1_000_011L));
}
