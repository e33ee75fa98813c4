package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in tiered storage, which its simulation must detect.
final class TierMutants {
    private TierMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant(
                    "local retention does not wait for the upload",
                    "LocalRetention",
                    "Math.min(highWatermark, uploaded.endOffset())",
                    "highWatermark"),
            mutant(
                    "a deposed leader commits its upload",
                    "CopyCommit",
                    "return state.leader() == change.leader && state.leaderEpoch() == change.leaderEpoch;",
                    "return true;",
                    22L),
            mutant(
                    "records of open transactions are uploaded",
                    "Planner",
                    "this.stableEnd = now.progress().goal().endOffset();",
                    "this.stableEnd = now.view().highWatermark();"),
            mutant(
                    "an upload forgets the transactions that were open before it",
                    "Upload",
                    "open = base.open();",
                    "open = List.of();"),
            mutant(
                    "a remote read misses abort markers in later objects",
                    "TieredLog",
                    " && segment.openFrom() >= toOffset) return true;",
                    ") return true;",
                    27L),
            mutant(
                    "offsets between the copy and the local log are skipped",
                    "TieredLog",
                    "if (fromOffset >= remote.endOffset()) throw context.poll().later();",
                    "if (fromOffset >= remote.endOffset()) return new ReadResult.OutOfRange(localStartOffset, endOffset());",
                    104L),
            mutant(
                    "a lookup by timestamp finds deleted records",
                    "RemoteTimeLookup",
                    "timestampMs, startOffset, endOffset);",
                    "timestampMs, 0, endOffset);",
                    5L),
            mutant(
                    "the checksum of a downloaded block is not verified",
                    "BlockCache",
                    "index == null && !part.block().matches(ByteBuffer.wrap(bytes, 0, part.sizeBytes()))",
                    "bytes.length == 0",
                    14L),
            mutant(
                    "the collector does not mark the pages of a manifest",
                    "Marks",
                    "if (!mark(page, start) && skipKnown) return Steps.done();",
                    ""),
            mutant(
                    "the collector deletes objects of the generations that can still be committed",
                    "Collector",
                    "key.generation() > generation - 2 || marks.isUsed(key)) return false;",
                    "marks.isUsed(key)) return false; if (key.generation() > generation - 2) return true;",
                    2L),
            mutant(
                    "a replica that copies only the tail gets no producer state",
                    "Following",
                    "range.history().producers().ifPresent(replica.log.tiering()::adoptProducers);",
                    "",
                    74L),
            mutant(
                    "an unclean leader does not continue the copy",
                    "Partition",
                    "RemoteContinuation.alignLog(replica);",
                    "",
                    65L));
}
