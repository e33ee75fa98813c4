package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Faults that releases have had. Seeds that aim at none of them must detect them: free ones, unless a
/// fault needs so many features that only their preset reaches it in time.
final class ReleasedMutants {
    private ReleasedMutants() {}

    static final List<Mutant> OF_BACKUPS = List.of(mutant(
            "released: a cut overlooks that compaction has used an open transaction",
            "CutMarks",
            "local.compactionCount() != compactionCount",
            "false",
            297L));

    static final List<Mutant> OF_RECOVERIES = List.of(
            mutant(
                    "released: a recovery ignores the store's newer copies",
                    "NewerCopies",
                    "for (Command change : changes) image = image.apply(change);",
                    "",
                    112L),
            mutant(
                    "released: a manifest that was cleaned up stays lost",
                    "ObjectCheck",
                    "cached.isPresent() || !context.log().mode().isServed()",
                    "true",
                    182L));

    static final List<Mutant> OF_QUEUES = List.of(
            mutant(
                    "released: a throttled consumer acquires records",
                    "WaitingShareFetch",
                    "throttleMs == 0 && ",
                    "",
                    5L),
            mutant(
                    "released: redriven jobs of a key come in the order of their return",
                    "KeyQueues",
                    "insert(offset, isHeadInFlight ? 1 : 0)",
                    "add(offset)",
                    1825L),
            mutant(
                    "released: jobs behind their key are not stored, so compaction removes them",
                    "Intake",
                    "journal.requestWrite();",
                    "",
                    1L),
            mutant(
                    "released: a group without workers leaves out an added partition, and so does its reset",
                    "CoveredPartitions",
                    "if (group == null) return List.of();",
                    "if (group == null || group.isEmpty()) return List.of();",
                    11L),
            mutant(
                    "released: an added partition starts at its end, so its jobs are never delivered",
                    "CoveredPartitions",
                    "isOriginal ? BY_SETTING : 0",
                    "BY_SETTING",
                    18L));

    static final List<Mutant> ALL = List.of(
            mutant(
                    "released: compaction removes the first batch of an epoch",
                    "KeptHeaders",
                    "return hasOneOf(epochOffsets, batch);",
                    "return false;",
                    491L),
            mutant(
                    "released: missed tombstones go unnoticed",
                    "LogCompaction",
                    "source.purgedEndOffset() <= safeOffset",
                    "safeOffset >= 0",
                    112L),
            mutant(
                    "released: an idle log keeps its tombstones",
                    "LogCompaction",
                    " && !policy.isPurgeDue(state.firstExpiry())",
                    "",
                    122L),
            mutant(
                    "released: retention deletes delayed jobs",
                    "HoldKind",
                    "isRetention || deleter == Deleter.COMPACTION",
                    "false",
                    450L),
            mutant(
                    "released: a replica is trusted after a crash",
                    "NodeLifecycle",
                    "before.get().epoch() == process.cleanEpoch()",
                    "true",
                    112L),
            mutant(
                    "released: a wrong clock expires records",
                    "ClusterClock",
                    "Math.clamp(ownOffsetMs, lowMs, highMs)",
                    "ownOffsetMs",
                    4L),
            mutant(
                    "released: an offset is copied before the records that its group wrote",
                    "OffsetPlan",
                    "now.reached.get(key)",
                    "there",
                    188L),
            mutant(
                    "released: a standby keeps a deleted offset",
                    "OffsetPlan",
                    "deletions.add(key)",
                    "copied.remove(key)",
                    79L),
            mutant(
                    "released: a forgotten copy of an offset never moves back",
                    "OffsetCopy",
                    "\n        return isPromoted ? KEEP : COMMIT;",
                    "\n        return !isPromoted && target > local.offset() ? COMMIT : KEEP;",
                    965L));
}
