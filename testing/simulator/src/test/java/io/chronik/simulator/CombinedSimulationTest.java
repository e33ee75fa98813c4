package io.chronik.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.simulator.machine.BadMachine;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `-Dsim.combined.seeds` seeds from `-Dsim.combined.first` on.
@Tag("simulation")
class CombinedSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.combined.seeds", 60);
    private static final long FIRST = Long.getLong("sim.combined.first", 0);

    @Test
    void queuesTiersRetentionAndTheTrashKeepTheirPromisesTogether() {
        List<CombinedSimulation.Result> results = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(seed -> ShrunkCaps.call(BadMachine.mixed(FIRST, seed), CombinedSimulation::run))
                .toList();

        assumeTrue(SEEDS >= 50, "too few seeds to reach all cases");
        assertThat(results)
                .anyMatch(result -> result.wasUndeleted() && result.expiredCount() > 0 && result.finishedCount() > 20);
    }

    @Test
    void twoQueuePartitionsReadFromTheObjectStoreThroughACacheOfOneBlock() {
        assertThat(CombinedSimulation.run(3_001_395).finishedCount()).isPositive();
    }

    @Test
    void aFollowerGetsTheRecordsThatItHadDeletedLocallyBeforeTieringEnds() {
        assertThat(CombinedSimulation.run(3_019_317).finishedCount()).isPositive();
    }

    @Test
    void deletedRecordsStayDeletedIfTheNextLeaderWasAwayWhileTheTopicWasTiered() {
        assertThat(CombinedSimulation.run(3_011_271).finishedCount()).isPositive();
    }

    @Test
    void theRetryOfABatchThatAnOperatorHasSkippedIsNotAcknowledgedAsADuplicate() {
        assertThat(CombinedSimulation.run(3_004_613).finishedCount()).isPositive();
    }

    @Test
    void aLeaderThatMissedADeletionDoesNotJoinAnAbortedTransactionToTheNext() {
        assertThat(CombinedSimulation.run(3_016_533).wasUndeleted()).isTrue();
    }

    @Test
    void aReplicaThatLostItsSegmentAndItsCheckpointDoesNotLeadAsEmpty() {
        assertThat(CombinedSimulation.run(3_018_913).finishedCount()).isPositive();
    }

    @Test
    void deletedRecordsStayDeletedIfTieringEndsWhileTheNextLeadersDiskIsFull() {
        assertThat(CombinedSimulation.run(3_002_581).finishedCount()).isPositive();
    }
}
