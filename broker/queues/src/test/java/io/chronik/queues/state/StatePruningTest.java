package io.chronik.queues.state;

import static io.chronik.queues.state.StateCluster.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.coordinators.CoordinatorLog;
import io.chronik.metadata.TrashCommand;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StatePruningTest {
    private static final long INTERVAL_MS = 300_000;

    private final StateCluster cluster = new StateCluster(Map.of());
    private final StateStore store = cluster.node(1).store();
    private final ShareStateAdmin admin = cluster.node(1).admin();

    private void open(int partition) {
        admin.create(key(partition), 1, 0).resultNow();
        store.read(key(partition), 0, Optional.empty()).resultNow();
    }

    private long recordCount() {
        CoordinatorLog.Bounds bounds = cluster.log.bounds(StateCluster.STATE);
        return bounds.endOffset() - bounds.startOffset();
    }

    @Test
    @Tag("slow")
    void aBusyLogStaysShortBesideAnIdleSharePartition() {
        // Given
        open(0);
        open(1);
        store.write(key(1), 0, 1, Writes.backingOff(1, 8)).resultNow();
        // When
        long longest = 0;
        for (int offset = 1; offset <= 4 * StatePruning.MIN_GROWTH; offset++) {
            store.write(key(0), 0, 1, Writes.of(offset)).resultNow();
            cluster.lanes.advance(1);
            longest = Math.max(longest, recordCount());
        }
        // Then
        assertThat(longest).isLessThan(2L * StatePruning.MIN_GROWTH);
        cluster.moveCoordinatorTo(2);
        assertThat(store.read(key(0), 0, Optional.empty()).resultNow().state().startOffset())
                .isEqualTo(4L * StatePruning.MIN_GROWTH);
        assertThat(store.read(key(1), 0, Optional.empty())
                        .resultNow()
                        .state()
                        .extension()
                        .listed())
                .hasSize(1);
    }

    @Test
    void anIdleLogShrinksToOneRecordForEachSharePartitionAndIsThenLeftAlone() {
        // Given
        for (int partition = 0; partition < 3; partition++) open(partition);
        for (int offset = 1; offset <= 50; offset++)
            store.write(key(offset % 3), 0, 1, Writes.of(offset)).resultNow();
        admin.delete(key(2)).resultNow();
        // When
        cluster.lanes.advance(INTERVAL_MS);
        long appends = cluster.log.appendCount();
        cluster.lanes.advance(10 * INTERVAL_MS);
        // Then
        assertThat(recordCount()).isEqualTo(2);
        assertThat(cluster.log.appendCount()).isEqualTo(appends);
    }

    @Test
    void acknowledgementsGoOnWhenTheDiskHasRoomForFewRecords() {
        // Given
        open(0);
        open(1);
        store.write(key(1), 0, 1, Writes.backingOff(1, 8)).resultNow();
        cluster.log.limitTo(20);
        // When
        for (int offset = 1; offset <= 100; offset++) {
            var written = store.write(key(0), 0, 1, Writes.of(offset));
            if (!written.isDone()) cluster.lanes.advance(2 * StatePruning.DISK_CHECK_MS);
            // Then
            assertThat(written).isCompleted();
            assertThat(recordCount()).isLessThanOrEqualTo(20);
        }
        cluster.moveCoordinatorTo(2);
        assertThat(store.read(key(0), 0, Optional.empty()).resultNow().state().startOffset())
                .isEqualTo(100);
        assertThat(store.read(key(1), 0, Optional.empty())
                        .resultNow()
                        .state()
                        .extension()
                        .listed())
                .hasSize(1);
    }

    @Test
    void anIdleLogOnAShortDiskIsPrunedAgainForItsSealedSegmentsAndThenLeftAlone() {
        // Given
        open(0);
        for (int offset = 1; offset <= 5; offset++)
            store.write(key(0), 0, 1, Writes.of(offset)).resultNow();
        long appends = cluster.log.appendCount();
        // When
        cluster.log.limitTo(20);
        cluster.lanes.advance(2 * INTERVAL_MS);
        // Then
        assertThat(recordCount()).isEqualTo(1);
        assertThat(cluster.log.appendCount()).isEqualTo(appends + 3);
    }

    @Test
    void nothingIsRemovedOnTheStrengthOfASnapshotThatIsNotCommitted() {
        // Given
        open(0);
        store.write(key(0), 0, 1, Writes.of(42)).resultNow();
        cluster.log.holdHighWatermarks();
        // When
        cluster.lanes.advance(2 * INTERVAL_MS);
        cluster.moveCoordinatorTo(2);
        cluster.log.releaseHighWatermarks();
        // Then
        assertThat(store.read(key(0), 0, Optional.empty()).resultNow().state().startOffset())
                .isEqualTo(42);
    }

    @Test
    void aTopicInTheTrashKeepsItsStateUntilItIsPurged() {
        // Given
        open(0);
        store.write(key(0), 0, 1, Writes.of(42)).resultNow();
        cluster.metadata.apply(new TrashCommand.TrashTopic(StateCluster.ORDERS, 0));
        cluster.lanes.advance(2 * INTERVAL_MS);
        // When the group creates its state again, as it does after a restore
        admin.create(key(0), 9, -1).resultNow();
        // Then
        assertThat(admin.summary(key(0)).resultNow().startOffset()).isEqualTo(42);
        cluster.metadata.apply(new TrashCommand.PurgeTopic(StateCluster.ORDERS));
        cluster.lanes.advance(INTERVAL_MS);
        assertThat(recordCount()).isZero();
    }
}
