package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.simulator.machine.BadMachine;
import io.chronik.simulator.tiers.Situation;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `-Dsim.tier.seeds` seeds from `-Dsim.tier.first` on, or only the one in `-Dsim.seed`.
@Tag("simulation")
class TierSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.tier.seeds", Integer.getInteger("sim.seeds", 1_000) / 5);
    private static final int SEEDS_FOR_ALL_SITUATIONS = 200;
    private static final int MAX_REPORTED = 10;

    @Test
    void aTieredTopicAnswersAsItsUntieredTwinUnderEverySeed() {
        // Given
        long first = Long.getLong("sim.seed", Long.getLong("sim.tier.first", 0));
        int count = System.getProperty("sim.seed") == null ? SEEDS : 1;
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        Set<Situation> situations = ConcurrentHashMap.newKeySet();

        // When
        LongStream.range(first, first + count).parallel().forEach(seed -> {
            try {
                if (failures.size() < MAX_REPORTED)
                    situations.addAll(ShrunkCaps.call(BadMachine.mixed(first, seed), TierSimulation::run)
                            .situations());
            } catch (AssertionError e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        });

        // Then
        assertThat(failures).isEmpty();
        System.out.printf("%d tier seeds from %d passed%n", count, first);
        assumeTrue(count >= SEEDS_FOR_ALL_SITUATIONS, "too few seeds to reach all cases");
        assertThat(situations).containsExactlyInAnyOrder(Situation.values());
    }

    @Test
    void theLargestTimestampIsFoundWhenTheLogStartsInsideItsBatch() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(46));
    }

    @Test
    void aDeletedRecordInTheFirstUploadedBatchHasNotTheLargestTimestamp() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(18991));
    }

    @Test
    void producerStateSurvivesAPowerLossAfterALocalDeletion() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(540));
    }

    @Test
    void producerStateSurvivesATruncationAfterRecoveryHasDeletedSegments() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(8376));
    }

    @Test
    void aSlowFsyncSurvivesTheTruncationAndDeletionOfItsSegment() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(12688));
    }

    @Test
    void aFollowerThatDivergedBelowTheLocalStartAcknowledgesNoLostBatch() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(972));
    }

    @Test
    void aReplicaWithLateMetadataDoesNotGiveUpUploadedRecords() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(1_004_551));
    }

    @Test
    void producersSurviveDamageBelowTheLocalStartAndTheLossOfTheirSnapshots() {
        for (long seed : List.of(1_000_561L, 1_002_772L))
            assertThatNoException().isThrownBy(() -> TierSimulation.run(seed));
    }

    @Test
    void aLeaderIsRepairedFromACandidateThatHasForgottenTheHighWatermark() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(1_001_813));
    }

    @Test
    void aFlippedOffsetBetweenTwoDamagedRangesIsNotBelieved() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(1_002_604));
    }

    @Test
    void aFlippedEpochIsNotBelievedWhenACheckpointIsDamagedToo() {
        for (long seed : List.of(1_003_469L, 1_006_319L))
            assertThatNoException().isThrownBy(() -> TierSimulation.run(seed));
    }

    @Test
    void theLastBatchFromBeforeAnUncleanElectionIsRepaired() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(1_006_960));
    }

    @Test
    void aRepairForgetsNoProducerWhoseBatchesItCannotRead() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(1_010_217));
    }

    @Test
    void aRepairWithLateMetadataDoesNotTakeAnUploadForADeletion() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(1_013_230));
    }

    @Test
    void oneCorruptedDownloadDoesNotEndARepair() {
        assertThatNoException().isThrownBy(() -> TierSimulation.run(1_015_041));
    }

    @Test
    void aSeedRunsTheSameWayEveryTime() {
        for (long seed = 0; seed < 4; seed++)
            assertThat(TierSimulation.run(seed)).isEqualTo(TierSimulation.run(seed));
    }
}
