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
            mutant(
                    "a failed direct write is passed over",
                    "TailWriter",
                    "for (Tail tail : tails) tail.spill();",
                    "",
                    74L),
            mutant(
                    "what the disk has no room for is held",
                    "Tail",
                    "&& !hasBlocksTo(preallocation, newEnd)",
                    "&& !hasBlocksTo(preallocation, newEnd) && end < 0"),
            mutant(
                    "a half of the journal is reused before the tails are written",
                    "SegmentSync",
                    "Tail.writeAll(tails, pace);\n        if (segments.size() >= MANY && ",
                    "if (",
                    14L),
            mutant("a segment is listed in only one half", "DurableMark", "listedIn == list && ", "", 17L),
            mutant(
                    "replay looks for records only at page boundaries",
                    "JournalReplay",
                    "claimed : Disk.SECTOR_BYTES",
                    "claimed : Disk.PAGE_BYTES",
                    8L),
            mutant(
                    "a record's checksum is for another position",
                    "JournalFile",
                    "file.alignmentBytes(), position)",
                    "file.alignmentBytes(), active.usedBytes)",
                    8L),
            mutant("an unread log drops unwritten bytes", "Tail", "Math.min(position, writtenTo)", "position"),
            mutant("a lent chunk is reused", "TailChunks", "users.decrementAndGet() == 0", "users.getAndSet(0) > 0"),
            mutant("a loan is never returned", "TailSlice", "if (loan != null) loan.onReturned().run();", "", 4L),
            mutant("a chunk is merged with one in use", "TailMemory", " && free[order].get(index ^ 1)", ""),
            mutant(
                    "a memory shortage drops unwritten bytes",
                    "Tail",
                    "Math.min(writtenTo, (chunks.begin() + writtenTo) / 2 + limits.pieceBytes())",
                    "(chunks.begin() + end) / 2"),
            mutant("a spill writes nothing", "Tail", "writeBuffered(from, chunks.views(from, end));", ""),
            mutant(
                    "nothing is written for a reader that is behind",
                    "TailWriter",
                    "tail.writeBuffered(write.position(), write.pieces());",
                    ""),
            mutant("a complete segment keeps its zeros", "Tails", "tail.truncate(Long.MAX_VALUE);", ""),
            mutant("the end of a tail is not synced", "Tails", "file.sync(failure);", ""),
            mutant(
                    "a segment is completed with its tail",
                    "LogSegments",
                    "void roll() {\n        endTail();",
                    "void roll() {",
                    14L));
}
