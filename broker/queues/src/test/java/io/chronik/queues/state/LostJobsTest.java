package io.chronik.queues.state;

import static io.chronik.queues.state.StateCluster.ORDERS;
import static io.chronik.queues.state.StateCluster.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.history.LeaderState;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.api.history.LogFacts;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.recovery.Loss;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredState;
import io.chronik.replication.isr.UncleanStart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A share partition's state after its log has lost records.
class LostJobsTest {
    private static final EpochStart FIRST = new EpochStart(0, 0);

    private final StateCluster cluster = new StateCluster(Map.of());
    private final StateStore store = cluster.node(1).store();

    @BeforeEach
    void createState() {
        cluster.node(1).admin().create(key(0), 1, 0).resultNow();
    }

    /// The read of the leader of the last epoch. If it has won an unclean election, its high watermark was 2.
    private StoredState read(int uncleanEpoch, EpochStart... epochs) {
        EpochStart own = epochs[epochs.length - 1];
        var won = Optional.of(new UncleanStart(0, 2, own.offset())).filter(_ -> uncleanEpoch == own.epoch());
        var leader = new LeaderState(0, own.epoch(), 0, 99, 99, 0, -1, Optional.empty(), List.of(epochs), won);
        var log = new LogFacts(ORDERS, "orders", List.of(), leader, uncleanEpoch, Optional.empty(), List.of());
        return store.read(key(0), own.epoch(), Optional.of(log)).resultNow().state();
    }

    private void write(int leaderEpoch, StateWrite write) {
        store.write(key(0), leaderEpoch, 1, write).resultNow();
    }

    private long storedStart() {
        return ((StateStore.Peek.Found) store.peek(key(0), Long.MAX_VALUE).resultNow())
                .state()
                .startOffset();
    }

    @Test
    void reusedOffsetsAreNotFinishedAndTheOthersStayFinished() {
        read(-1, FIRST);
        write(0, Writes.of(4, StoredRange.finished(6, 59)));
        cluster.moveCoordinatorTo(2);

        StoredState state = read(2, FIRST, new EpochStart(2, 10));

        assertThat(state.startOffset()).isEqualTo(4);
        assertThat(state.ranges()).containsExactly(StoredRange.finished(6, 9));
    }

    @Test
    void aLogThatHasLostItsPageCacheIsNoticedWithoutAnUncleanElection() {
        read(-1, FIRST);
        write(0, Writes.of(60));

        assertThat(read(-1, FIRST, new EpochStart(1, 50)).startOffset()).isEqualTo(50);
    }

    @Test
    void theCutIsStoredAndNotRepeated() {
        read(-1, FIRST);
        write(0, Writes.of(60));
        read(2, FIRST, new EpochStart(2, 10));
        cluster.moveCoordinatorTo(2);
        assertThat(storedStart()).isEqualTo(10);

        write(2, Writes.of(30));

        assertThat(read(2, FIRST, new EpochStart(2, 10), new EpochStart(3, 40)).startOffset())
                .isEqualTo(30);
    }

    @Test
    void anEpochThatTheWinnerNeverSawEndsWhereItBeganAlsoAfterManyWrites() {
        read(-1, FIRST, new EpochStart(1, 7));
        for (int start = 1; start <= 600; start++) write(1, Writes.of(start));
        cluster.moveCoordinatorTo(2);

        assertThat(read(2, FIRST, new EpochStart(2, 10)).startOffset()).isEqualTo(7);
    }

    @Test
    void aStateOfAnEarlierReleaseIsPlacedByItsLeaderEpoch() {
        store.read(key(0), 1, Optional.empty()).resultNow();
        write(1, Writes.of(60));
        assertThat(read(-1, FIRST, new EpochStart(2, 60)).startOffset()).isEqualTo(60);
        store.read(key(0), 3, Optional.empty()).resultNow();

        assertThat(read(4, FIRST, new EpochStart(4, 10)).startOffset()).isEqualTo(10);
    }

    @Test
    void aRecordedElectionMovesTheStateBackWithoutAWorker() {
        read(-1, FIRST);
        write(0, Writes.of(60));

        cluster.metadata.apply(
                new RecoveryCommand.RecordLoss(new Loss(Loss.Cause.UNCLEAN_ELECTION, 1, 0, ORDERS, 0, 2, 2, 10)));

        assertThat(storedStart()).isEqualTo(10);
    }

    @Test
    void aResetAfterTheElectionStands() {
        cluster.metadata.apply(
                new RecoveryCommand.RecordLoss(new Loss(Loss.Cause.UNCLEAN_ELECTION, 1, -1, ORDERS, 0, 2, 2, 10)));
        cluster.node(1).admin().reset(key(0), 2, 60).resultNow();
        cluster.moveCoordinatorTo(2);

        assertThat(storedStart()).isEqualTo(60);
        assertThat(read(2, FIRST, new EpochStart(2, 10), new EpochStart(3, 70)).startOffset())
                .isEqualTo(60);
    }
}
