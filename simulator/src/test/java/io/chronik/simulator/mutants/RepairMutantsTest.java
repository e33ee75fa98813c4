package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.simulator.machine.BadMachine;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Shows that the simulation notices when damage is served, overlooked or repaired wrongly.
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class RepairMutantsTest {
    private static final int SEEDS = Integer.getInteger("sim.mutant.seeds", 1_000);

    static List<Mutant> mutants() {
        return List.of(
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
                        "",
                        1_000_029L));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFound(Mutant mutant) {
        MutantCode code = MutantCode.of(mutant);
        LongStream seeds = LongStream.concat(
                mutant.seeds().stream().mapToLong(seed -> seed),
                LongStream.range(BadMachine.FIRST_SEED, BadMachine.FIRST_SEED + SEEDS));

        assertThat(seeds.anyMatch(seed -> code.run(seed).isPresent())).isTrue();
    }

    /// These need damage in one particular place, which few seeds hit.
    static List<Arguments> aimedMutants() {
        return List.of(
                Arguments.of(
                        mutant(
                                "a leader epoch is not verified",
                                "BatchVerifier",
                                "epoch < 0 || epoch == scanner.leaderEpoch()",
                                "true"),
                        "everyFlippedHeaderBitIsFoundByALaterReadEvenNextToAGap"),
                Arguments.of(
                        mutant(
                                "gaps are not indexed",
                                "segment/Segment",
                                "MAX_GAP_ENTRIES = 1 << 17",
                                "MAX_GAP_ENTRIES = 0"),
                        "everyFlippedHeaderBitIsFoundByALaterReadEvenNextToAGap"),
                Arguments.of(
                        mutant(
                                "the first file gives the log start",
                                "LogRecovery",
                                "known.startOffset()",
                                "bases.getFirst()"),
                        "theLogStartNeverRisesBecauseAFileIsGone"),
                Arguments.of(
                        mutant(
                                "a compacted log goes on after lost writes",
                                "SegmentRecovery",
                                "&& isLostWrite)",
                                "&& isLostWrite && !gapsAllowed)"),
                        "aCompactedLogEndsAtWritesThatAPowerCutLost"),
                Arguments.of(
                        mutant(
                                "a closed log forgets its damage",
                                "CheckpointWriter",
                                "!image.checkpoint.damage().isEmpty()",
                                "false"),
                        "anIdleLogRemembersItsDamageWhenItIsOpenedAgain"),
                Arguments.of(
                        mutant(
                                "a gap in the journal is a torn tail",
                                "JournalReplay",
                                "missingCount(needed) > 0",
                                "false"),
                        "aGapInTheJournalIsDamageAndNoTornTail"),
                Arguments.of(
                        mutant(
                                "older leader epochs are believed",
                                "LogCheckpoint",
                                "epochs.lastEpoch() >= lastEpoch",
                                "true"),
                        "anOlderCopyOfAnyCheckpointChangesNothing"),
                Arguments.of(
                        mutant(
                                "a repair keeps the producer state",
                                "RepairDriver",
                                "if (unseen.isEmpty()) return;",
                                "if (true) return;"),
                        "aRepairRestoresTheFirstBatchOfAnEpochAndTheLastOfAProducer"),
                Arguments.of(
                        mutant("a repair keeps the leader epochs", "RepairDriver", "extent.onRepaired(done);", ""),
                        "aRepairRestoresTheFirstBatchOfAnEpochAndTheLastOfAProducer"),
                Arguments.of(
                        mutant(
                                "an incomplete snapshot outlives the repair",
                                "RepairDriver",
                                "unseen.isPresent() || !done.left().isEmpty()",
                                "false"),
                        "aPowerCutAtAnyStepOfARepairLosesNothing"),
                Arguments.of(
                        mutant(
                                "a leader appends without its producers",
                                "SegmentedLog",
                                "if (unseen.isPresent())",
                                "if (false)"),
                        "aLeaderWaitsForBatchesThatItHasNeverSeenUnlessNoneHasThem"),
                Arguments.of(
                        mutant(
                                "a repair mixes two compactions",
                                "RepairDriver",
                                "!done.mayMixCompactions(nowMs)",
                                "true"),
                        "aPeerThatHasDroppedATombstoneDoesNotBringItsKeyBack"),
                Arguments.of(
                        mutant(
                                "compaction steps over damage",
                                "SegmentCompaction",
                                "throw files.damage().failure(hole);",
                                "files.damage().onRewritten(source.baseOffset(), List.of());"),
                        "compactionStopsAtDamageAndReportsIt"));
    }

    @ParameterizedTest
    @MethodSource("aimedMutants")
    void isFoundByItsTest(Mutant mutant, String test) throws ReflectiveOperationException {
        assertThat(MutantCode.of(mutant).fails("io.chronik.log.repair.SegmentRepairTest", test))
                .isTrue();
    }
}
