package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Deliberate bugs in mirroring and promotion, which the link simulation must detect.
final class LinkMutants {
    private LinkMutants() {}

    static final List<Mutant> OF_OFFSETS = List.of(
            mutant(
                    "offsets do not wait for markers",
                    "MirroredRange",
                    "stableOffset >= offset",
                    "endOffset >= offset",
                    11L),
            mutant(
                    "a group whose offset is held back gets none",
                    "OffsetPlan",
                    "safe = new OffsetAndMetadata(mirror.startOffset());",
                    "safe = null;"));

    static final List<Mutant> ALL = List.of(
            mutant(
                    "abort markers are copied as they are",
                    "MirrorAppend",
                    "return written == null || written.marker().aborts();",
                    "return written == null;"),
            mutant(
                    "batches keep the source's leader epoch",
                    "MirrorAppend",
                    "BatchHeader.setLeaderEpoch(batches, at, leaderEpoch);",
                    ""),
            mutant(
                    "idempotent producers keep the source's ids",
                    "MirrorAppend",
                    "if (!BatchHeader.hasProducerId(batches, at)) return;",
                    "if (!BatchHeader.isTransactional(batches, at)) return;"),
            mutant(
                    "a marker that the source compacted away is not missed",
                    "MissingMarkers",
                    "for (long producerId : missing.keySet()) vanished.add(producerId);",
                    "",
                    45L),
            mutant(
                    "a new epoch at the source is trusted",
                    "PartitionMirror",
                    "BatchHeader.leaderEpoch(batches, 0) > knownEpoch",
                    "knownEpoch < -1",
                    570L),
            mutant("an empty response is a gap", "PartitionMirror", ": fetchOffset;", ": fetched.highWatermark();", 2L),
            mutant(
                    "a mirror accepts producers",
                    "Leading",
                    "if (replica.assignment().isMirror()) rejectAsReadOnly(reply);",
                    "if (timeoutMs < 0) rejectAsReadOnly(reply);"),
            mutant(
                    "a promotion leaves transactions open",
                    "MirrorLeading",
                    "replica.log.mirror().abortTransactions(leaderEpoch(), nowMs())",
                    "false"),
            mutant(
                    "a promotion does not wait for open transactions",
                    "PromotionCheck",
                    "if (row.openTransactions() > 0) {",
                    "if (row.openTransactions() < 0) {",
                    6L),
            mutant(
                    "a promotion does not wait for the last records",
                    "PromotionCheck",
                    "if (row.logEndOffset() < row.sourceEndOffset()) {",
                    "if (row.lagRecords() > 0) { if (row.partition() == 0) return Optional.empty();",
                    2L));
}
