package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Deliberate bugs that few seeds or none would reach, each with the unit test that must detect it.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class AimedMutantsTest {
    private static final String REPAIR = "log.repair.SegmentRepairTest";
    private static final String START = "replication.LeaderStartTest";
    private static final String ELECTION = "metadata.controller.partitions.LogComparisonTest";
    private static final String METADATA = "quorum.host.DamagedMetadataTest";

    static List<Arguments> repairs() {
        return List.of(
                aimed(
                        mutant("a second read believes any epoch", "SegmentRepair", "<= lastEpoch", ">= 0"),
                        REPAIR,
                        "aSecondReadDoesNotBelieveAFlippedFirstEpoch"),
                aimed(
                        mutant(
                                "a copied gap is closed",
                                "DamageRepair",
                                "cleaner.level().reachesBeyond(last.fromOffset())",
                                "false"),
                        "partitions.LastBaseOffsetTest",
                        "aGapThatWasCopiedFromACompactedLogStays"),
                aimed(
                        mutant(
                                "a checkpoint confirms the epochs",
                                "CheckpointWriter",
                                "files.unconfirmedEpochs().store();",
                                ""),
                        "log.recovery.UnconfirmedEpochsTest",
                        "storedEpochsStayInDoubtUntilTheyAreConfirmed CHECKPOINT"),
                aimed(
                        mutant("a gap ends a cut file", "SegmentRecovery", " && !isCut(segment, size)", ""),
                        REPAIR,
                        "aFlippedOffsetAtTheEndOfACutFileIsNotTakenForCompaction"),
                aimed(
                        mutant("unseen batches expire", "LogRetention", "log.belowUnseen(removable)", "removable"),
                        REPAIR,
                        "retentionWaitsForTheRepairOfBatchesWhoseAgeIsUnknown"),
                aimed(
                        mutant(
                                "a gap among deleted segments is a loss",
                                "DamagedRanges",
                                "forgottenEndOffset <= knownOffset",
                                "false"),
                        REPAIR,
                        "aDeletedSegmentThatComesBackErasesNoProducer"),
                aimed(
                        mutant(
                                "a leader epoch is not verified",
                                "BatchVerifier",
                                "epoch < 0 || epoch == scanner.leaderEpoch()",
                                "true"),
                        REPAIR,
                        "everyFlippedHeaderBitIsFoundByALaterReadEvenNextToAGap"),
                aimed(
                        mutant(
                                "gaps are not indexed",
                                "segment/Segment",
                                "MAX_GAP_ENTRIES = 1 << 17",
                                "MAX_GAP_ENTRIES = 0"),
                        REPAIR,
                        "everyFlippedHeaderBitIsFoundByALaterReadEvenNextToAGap"),
                aimed(
                        mutant(
                                "the first file gives the log start",
                                "LogRecovery",
                                "known.start()",
                                "LogStart.confirmed(bases.getFirst())"),
                        REPAIR,
                        "theLogStartNeverRisesBecauseAFileIsGone"),
                aimed(
                        mutant(
                                "a compacted log goes on after lost writes",
                                "SegmentRecovery",
                                "&& isLostWrite)",
                                "&& isLostWrite && !gapsAllowed)"),
                        REPAIR,
                        "aCompactedLogEndsAtWritesThatAPowerCutLost"),
                aimed(
                        mutant(
                                "a closed log forgets its damage",
                                "CheckpointWriter",
                                "!image.checkpoint.damage().isEmpty()",
                                "false"),
                        REPAIR,
                        "anIdleLogRemembersItsDamageWhenItIsOpenedAgain"),
                aimed(
                        mutant("a gap in the journal is a torn tail", "JournalReplay", "missing <= 0", "true"),
                        REPAIR,
                        "aGapInTheJournalIsDamageAndNoTornTail"),
                aimed(
                        mutant(
                                "older leader epochs are believed",
                                "LogCheckpoint",
                                "epochs.lastEpoch() >= lastEpoch",
                                "true"),
                        REPAIR,
                        "anOlderCopyOfAnyCheckpointChangesNothing"),
                aimed(
                        mutant(
                                "a repair keeps the producer state",
                                "DamageRepair",
                                "if (missed.isPresent()) {",
                                "if (false) {"),
                        REPAIR,
                        "aRepairRestoresTheFirstBatchOfAnEpochAndTheLastOfAProducer"),
                aimed(
                        mutant("checkpoints outlive a lost end", "LogRecovery", "known.forgetFrom(endOffset);", ""),
                        REPAIR,
                        "checkpointsOfALostEndAreNotAppliedToTheRecordsThatReplaceIt"),
                aimed(
                        mutant("a batch overrides a stored epoch", "LogRecovery", "lastOffset >= epochsFrom", "true"),
                        REPAIR,
                        "theStoredEpochsOutweighAFlippedOneWhenAnotherCheckpointIsLost"),
                aimed(
                        mutant(
                                "a lookup steps over damage",
                                "TimeLookup",
                                "hole.fromOffset() < hole.toOffset()",
                                "false"),
                        REPAIR,
                        "aLookupByTimeDoesNotStepOverLostRecords"),
                aimed(
                        mutant(
                                "producers miss what an index has missed",
                                "DamagedRanges",
                                "missed.stream().anyMatch(range::overlaps)",
                                "true"),
                        REPAIR,
                        "damageThatOnlyAnIndexHasMissedErasesNoProducer"),
                aimed(
                        mutant(
                                "a snapshot of any history is believed",
                                "LogRecovery",
                                "known.forgetProducersUnlessOf(epochs)",
                                "false"),
                        REPAIR,
                        "aSnapshotOfTruncatedRecordsIsNotAppliedToThoseThatReplaceThem"),
                aimed(
                        mutant(
                                "a gap before the last batch is believed",
                                "SegmentRecovery",
                                "expectedOffset > durableOffset",
                                "false"),
                        REPAIR,
                        "aGapBeforeTheLastBatchIsDoubtedUntilSomethingConfirmsIt"),
                aimed(
                        mutant("a repair keeps the leader epochs", "DamageRepair", "extent.onRepaired(done);", ""),
                        REPAIR,
                        "aRepairRestoresTheFirstBatchOfAnEpochAndTheLastOfAProducer"),
                aimed(
                        mutant(
                                "an incomplete snapshot outlives the repair",
                                "DamageRepair",
                                "missed.isPresent() || !done.left().isEmpty()",
                                "false"),
                        REPAIR,
                        "aPowerCutAtAnyStepOfARepairLosesNothing"),
                aimed(
                        mutant(
                                "a leader appends without its producers",
                                "SegmentedLog",
                                "if (unseen.isPresent())",
                                "if (false)"),
                        REPAIR,
                        "aLeaderWaitsForBatchesThatItHasNeverSeenUnlessNoneHasThem"),
                aimed(
                        mutant(
                                "a repair mixes two compactions",
                                "DamageRepair",
                                "!done.mayMixCompactions(log.compaction().state().level())",
                                "true"),
                        REPAIR,
                        "aPeerThatHasDroppedATombstoneDoesNotBringItsKeyBack"),
                aimed(
                        mutant(
                                "compaction steps over damage",
                                "SourceReader",
                                "throw files.damage().failure(hole);",
                                "files.damage().onRewritten(source.baseOffset(), java.util.List.of());"),
                        REPAIR,
                        "compactionStopsAtDamageAndReportsIt"),
                aimed(
                        mutant(
                                "the producers at the start are not healed",
                                "StartSnapshot",
                                "stored.offset() >= offset).isPresent()",
                                "false).isEmpty()"),
                        REPAIR,
                        "aScrubRewritesEveryOtherFile"),
                aimed(
                        mutant("a skipped abort is committed", "SkippedRange", "? !mayBeNext", "? true"),
                        REPAIR,
                        "aSkippedAbortIsNotCommittedWithTheNextTransactionOfItsEpoch"),
                aimed(
                        mutant("a skipped batch is acknowledged", "ProducerEntry", "? batch.skipped()", "? batch"),
                        REPAIR,
                        "aSkippedBatchWithASuccessorIsNeitherAcknowledgedNorWrittenAgain"));
    }

    static List<Arguments> logStarts() {
        return List.of(
                aimed(
                        mutant("any checkpoint is believed", "PartitionDirectory", "owner.equals(owner())", "true"),
                        REPAIR,
                        "theCheckpointsOfAnotherPartitionAreIgnored"),
                aimed(
                        mutant(
                                "a follower deletes on its leader's word",
                                "LeaderStart",
                                "permits(wanted) && deletes",
                                "deletes"),
                        START,
                        "unexpiredRecordsAreKeptAndReportedUntilTheirDeletionIsConfirmed"),
                aimed(
                        mutant(
                                "a follower restarts on its leader's word",
                                "Following",
                                "leaderStart.permits(ownEnd)",
                                "leaderStart.permits(0)"),
                        START,
                        "aLeaderThatHasDeletedEverythingEmptiesNoFollower"),
                aimed(
                        mutant(
                                "a follower applies retention alone",
                                "ReplicaRetention",
                                "expirableEndOffset()",
                                "highWatermark()"),
                        START,
                        "aFollowerWithTooShortARetentionKeepsWhatItsLeaderHas"),
                aimed(
                        mutant(
                                "any size of the leader will do",
                                "ExpiredRecords",
                                "keptElsewhereBytes >= bytes",
                                "keptElsewhereBytes > 0"),
                        START,
                        "aLaggingFollowerAppliesItsOwnLimitToTheSizeOfItsLeader"),
                aimed(
                        mutant("a new replica vouches for its start", "LeaderStart", " && deletes", ""),
                        START,
                        "anEmptyReplicaConfirmsNothing"),
                aimed(
                        mutant(
                                "retention confirms itself",
                                "LogRetention",
                                "new LogStart(removed.getLast().nextOffset(), 0)",
                                "LogStart.confirmed(removed.getLast().nextOffset())"),
                        START,
                        "theLeadersRetentionIsConfirmedOnlyByAFollowerThatHadTheRecords"),
                aimed(
                        mutant(
                                "a restart confirms the start",
                                "OffsetCheckpoints",
                                "parseLong(lines.get(1))",
                                "parseLong(lines.getLast())"),
                        REPAIR,
                        "aRestartConfirmsNoDeletionAndNorDoesAFileThatNamesNoPartition"));
    }

    static List<Arguments> elections() {
        return List.of(
                aimed(
                        mutant(
                                "a fetch outlives its replica",
                                "OfflineReplicas",
                                "closedEpochs.getOrDefault(id, -1)",
                                "-1"),
                        "partitions.LostReplicasTest",
                        "aFollowerKeepsItsFilesWhileItsLastFetchCanBringItIntoTheIsr"),
                aimed(
                        mutant("a trashed replica is believed", "NodeLifecycle", "else if (!clean)", "else if (false)"),
                        ELECTION,
                        "aCrashWhileTheTopicIsInTheTrashCountsToo"),
                aimed(
                        mutant("the last replica resigns by an old ISR", "LostReplicas", "isLast && ", "false && "),
                        "partitions.LostReplicaReportTest",
                        "aReplicaThatHasBecomeTheLastInSyncDecidesAgain"),
                aimed(
                        mutant("two logs without fsync are believed", "partitions/LogComparison", "? all :", "? 2 :"),
                        ELECTION,
                        "withoutFsyncTheCandidateThatKeptItsPowerIsWaitedFor"),
                aimed(
                        mutant(
                                "waiting makes an election unclean",
                                "partitions/LogComparison",
                                "hasWaited && uncleanAllowed.test(topic)",
                                "hasWaited"),
                        ELECTION,
                        "withoutFsyncNoElectionIsUncleanUnlessTheTopicAllowsIt"),
                aimed(
                        mutant(
                                "a leader commits without the eligible replicas",
                                "ReplicaProgress",
                                "|| hasElr ||",
                                "||"),
                        "replication.ReplicaProgressTest",
                        "highWatermarkStandsStillWhileOthersAreEligible"));
    }

    static List<Arguments> membership() {
        String handOver = "metadata.controller.nodes.HandOverIsrTest";
        String directory = "metadata.controller.nodes.ReturningDirectoryTest";
        return List.of(
                aimed(
                        mutant(
                                "a node with an empty disk stays in the ISRs of the trash",
                                "NodeLifecycle",
                                "if (lostData) commands.addAll(TrashCommand",
                                "if (false) commands.addAll(TrashCommand"),
                        directory,
                        "anEmptyDirectoryLeavesTheIsrsOfTheTrash"),
                aimed(
                        mutant(
                                "the trash ignores a directory that returns",
                                "DirectoryChange",
                                "commands.addAll(readmitInTrash(former));",
                                ""),
                        directory,
                        "aTrashedPartitionGetsItsLastReplicaBack"),
                aimed(
                        mutant(
                                "a new target drops a needed replica",
                                "AlterReassignments",
                                "standIns(state, target);",
                                "List.of();"),
                        "metadata.controller.partitions.MovingReplicasTest",
                        "aNewTargetKeepsAnAddedReplicaThatTheIsrNeeds"),
                aimed(
                        mutant(
                                "a hand-over shrinks any ISR",
                                "PartitionElections",
                                "suffice(others, topic, before)",
                                "true"),
                        handOver,
                        "aNodeStaysInAnIsrThatNeedsItUntilAnotherReplicaHasCaughtUp"),
                aimed(
                        mutant(
                                "a node that has handed over joins no ISR",
                                "AlterPartitions",
                                "suffice(members, topic, before)",
                                "true"),
                        handOver,
                        "aNodeRejoinsOnlyAnIsrThatHasBecomeTooSmall"),
                aimed(
                        mutant(
                                "a node that has handed over joins any ISR",
                                "AlterPartitions",
                                "suffice(members, topic, before)",
                                "false"),
                        handOver,
                        "aNodeRejoinsOnlyAnIsrThatHasBecomeTooSmall"),
                aimed(
                        mutant(
                                "a directory outlives a leader",
                                "DirectoryChange",
                                ".in(after)\n                .filter(state -> state.leaderEpoch() == replica.leaderEpoch())",
                                ".in(after).filter(state -> !state.hasLeader())"),
                        directory,
                        "aDirectoryThatHasMissedALeaderDoesNotLead"),
                aimed(
                        mutant(
                                "a copy stands for its directory",
                                "DirectoryChange",
                                "previousIndex < former.reportedIndex()",
                                "false"),
                        directory,
                        "anOlderCopyOfTheDirectoryIsNotTakenForIt"),
                aimed(
                        mutant(
                                "an idle controller never asks whether it was replaced",
                                "SelfCheck",
                                "lease.logBusyMs() >= tickMs()",
                                "false"),
                        "partitions.lease.StalledControllerTest",
                        "anIdleControllerWithAStalledLogFindsOutThatItWasReplaced"));
    }

    static List<Arguments> metadata() {
        return List.of(
                aimed(
                        mutant(
                                "a voter starts with a shorter log",
                                "MetadataCheck",
                                "isShort || hasOtherEpoch",
                                "hasOtherEpoch"),
                        METADATA,
                        "aVoterThatLostEntriesOrItsVoteWaitsForALeaderAndKeepsItsIdentity PUT_BACK_OLDER"),
                aimed(
                        mutant(
                                "a voter starts with an older vote",
                                "MetadataCheck",
                                "voteRank >= progress.voteRank()",
                                "true"),
                        METADATA,
                        "aVoterThatLostEntriesOrItsVoteWaitsForALeaderAndKeepsItsIdentity PUT_BACK_OLDER"),
                aimed(
                        mutant(
                                "a running voter leaves its vote damaged",
                                "RaftFiles",
                                "file.writeElectionState(vote, version);",
                                ""),
                        METADATA,
                        "aRunningMemberWritesItsFilesAgain CUT"));
    }

    static List<Arguments> overlappedCommits() {
        String journal = "log.sync.OverlappedJournalTest";
        return List.of(
                aimed(JournalMutants.OVERTAKEN_WRITE_IS_DAMAGE, journal, "aWriteThatHasOvertakenALostOneIsATornTail"),
                aimed(
                        mutant(
                                "any missing record is torn",
                                "JournalReplay",
                                "newest.sequence() - newest.unfinished()",
                                "newest.neededFrom()"),
                        journal,
                        "aRecordThatWasDurableBeforeTheNewestBeganIsStillDamage"),
                aimed(
                        JournalMutants.RESET_OVERTAKES_WRITE,
                        journal,
                        "aTruncationWaitsForTheWritesInProgressAndLetsNoneBegin"),
                aimed(
                        mutant("a commit ends before its write", "OverlappedCommits", " && oldest.isWritten", ""),
                        "log.sync.OverlappedCommitsTest",
                        "aCommitEndsOnlyAfterAllEarlierOnes"),
                aimed(
                        mutant("overlapping needs no metadata version", "CommitJournal", "allowsOverlap && ", ""),
                        "log.sync.SlowDiskTest",
                        "theOverlappedFormatIsNotWrittenUntilItIsAllowed"));
    }

    static List<Arguments> tornWrites() {
        String torn = "log.sync.TornJournalTest";
        return List.of(
                aimed(JournalMutants.NEEDED_HALF_IS_REUSED, torn, "theFirstWriteAfterASwitchOfHalvesLeavesNoGap"),
                aimed(
                        mutant("no page is kept for an empty record", "JournalFile", " + reservedBytes <=", " <="),
                        torn,
                        "aRecordThatNeedsTheOtherHalfLeavesTheLastPageFree"),
                aimed(JournalMutants.START_OVERWRITES_FIRST_PAGE, torn, "theResetOfAStartBringsNoTruncatedRecordBack"));
    }

    static List<Mutant> mutants() {
        return Stream.of(
                        repairs(),
                        logStarts(),
                        elections(),
                        membership(),
                        metadata(),
                        overlappedCommits(),
                        tornWrites())
                .flatMap(List::stream)
                .map(aimed -> (Mutant) aimed.get()[0])
                .toList();
    }

    private static Arguments aimed(Mutant mutant, String testClass, String method) {
        return Arguments.of(mutant, "io.chronik." + testClass, method);
    }

    @ParameterizedTest
    @MethodSource({"repairs", "logStarts", "elections", "membership", "metadata", "overlappedCommits", "tornWrites"})
    void isFoundByItsTest(Mutant mutant, String testClass, String method, @TempDir Path directory)
            throws ReflectiveOperationException {
        assertThat(MutantCode.of(mutant).fails(testClass, method, directory)).isTrue();
    }
}
