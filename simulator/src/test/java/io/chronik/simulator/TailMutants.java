package io.chronik.simulator;

import java.util.List;

/// Faults in writing past the page cache and from copies in memory, which the crash simulation of `log` has to find.
final class TailMutants {
    private TailMutants() {}

    static final List<Mutant> ALL = List.of(
            log("a file is synced without its tail", "DirectTail", "tails.writeOut(List.of(this));", ""),
            log("a direct write counts as a sync", "DirectTail", "cached.sync();", "if (!holds()) cached.sync();"),
            log(
                    "the file system is synced without the tails",
                    "LogSyncTask",
                    "segments.getLast().file().writeOutTo(end.position());",
                    "{}"),
            log("a block that is not full is left out", "DirectTail", "if (lastBlock < end) {", "if (end < 0) {"),
            log("what only the journal has is forgotten", "DirectTail", "Math.min(position, writtenTo)", "position"),
            log("a tail begins without its first block", "DirectTails", "fill(window, cached, sizeBytes);", ""),
            log("a failed direct write is passed over", "DirectTails", "for (DirectTail tail : some) spill(tail);", ""),
            log(
                    "what the disk has no room for is held",
                    "DirectTail",
                    "|| !reservation.reaches(newEnd)",
                    "|| (!reservation.reaches(newEnd) && end < 0)"),
            log("a complete segment keeps its zeros", "DirectTails", "orFail(tail::trim);", ""),
            log("the end of a tail is not synced", "DirectTails", "orFail(() -> file.sync(failure));", ""),
            log(
                    "a segment is completed with its tail",
                    "LogSegments",
                    "void roll() {\n        endTail();",
                    "void roll() {"),
            log(
                    "a copy keeps what is durable instead of the rest",
                    "UnsyncedBytes",
                    "durableTo - position, bytes.length)",
                    "0, end() - durableTo)"));

    private static Mutant log(String name, String type, String original, String changed) {
        return new Mutant(name, "log", type + ".java", original, changed, List.of());
    }
}
