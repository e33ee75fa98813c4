package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in the in-memory tails of logs, which the crash simulation of `log` must
/// detect.
final class TailMutants {
    private TailMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant(
                    "a file is synced without its tail",
                    "Tail",
                    "writeAll(List.of(this), TailWriter.Pace.AT_ONCE);",
                    ""),
            mutant("a direct write counts as a sync", "Tail", "file.sync();", "if (!isWrittenDirectly()) file.sync();"),
            mutant(
                    "the file system is synced without the tails",
                    "AdaptiveSync",
                    "Tail.writeAll(tails, TailWriter.Pace.AT_ONCE);",
                    ""),
            mutant("a block that is not full is left out", "Tail", "&& lastBlock < end) {", "&& end < 0) {"),
            mutant(
                    "what only the journal has is forgotten",
                    "Tail",
                    "Math.min(writtenTo, end - activity.newBytes())",
                    "end - activity.newBytes()"),
            mutant("a tail begins without its first block", "Tails", "readLastBlock(plain, sizeBytes, chunks);", ""),
            mutant("a failed direct write is passed over", "TailWriter", "for (Tail tail : tails) tail.spill();", ""),
            mutant(
                    "what the disk has no room for is held",
                    "Tail",
                    "&& !hasBlocksTo(preallocation, newEnd)",
                    "&& !hasBlocksTo(preallocation, newEnd) && end < 0"),
            mutant("a complete segment keeps its zeros", "Tails", "tail.truncate(Long.MAX_VALUE);", ""),
            mutant("the end of a tail is not synced", "Tails", "file.sync(failure);", ""),
            mutant(
                    "a segment is completed with its tail",
                    "LogSegments",
                    "void roll() {\n        endTail();",
                    "void roll() {"));
}
