package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in direct I/O and in writes from in-memory copies, which the crash simulation of `log` must
/// detect.
final class TailMutants {
    private TailMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant("a file is synced without its tail", "DirectTail", "tails.writeOut(List.of(this));", ""),
            mutant("a direct write counts as a sync", "DirectTail", "cached.sync();", "if (!holds()) cached.sync();"),
            mutant(
                    "the file system is synced without the tails",
                    "LogSyncTask",
                    "segments.getLast().file().writeOutTo(end.position());",
                    "{}"),
            mutant("a block that is not full is left out", "DirectTail", "if (lastBlock < end) {", "if (end < 0) {"),
            mutant("what only the journal has is forgotten", "DirectTail", "Math.min(position, writtenTo)", "position"),
            mutant("a tail begins without its first block", "DirectTails", "fill(window, cached, sizeBytes);", ""),
            mutant(
                    "a failed direct write is passed over",
                    "DirectTails",
                    "for (DirectTail tail : some) spill(tail);",
                    ""),
            mutant(
                    "what the disk has no room for is held",
                    "DirectTail",
                    "|| !preallocation.reaches(newEnd)",
                    "|| (!preallocation.reaches(newEnd) && end < 0)"),
            mutant("a complete segment keeps its zeros", "DirectTails", "orFail(tail::trim);", ""),
            mutant("the end of a tail is not synced", "DirectTails", "orFail(() -> file.sync(failure));", ""),
            mutant(
                    "a segment is completed with its tail",
                    "LogSegments",
                    "void roll() {\n        endTail();",
                    "void roll() {"),
            mutant(
                    "a copy keeps what is durable instead of the rest",
                    "UnsyncedBytes",
                    "durableTo - position, bytes.length)",
                    "0, end() - durableTo)"));
}
