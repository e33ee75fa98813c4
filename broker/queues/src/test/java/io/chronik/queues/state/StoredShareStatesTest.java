package io.chronik.queues.state;

import static io.chronik.queues.state.StateCluster.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.queues.partition.scan.DueForms;
import io.chronik.queues.partition.stored.DelayRule;
import io.chronik.queues.partition.stored.ListedRange;
import io.chronik.queues.partition.stored.StateExtension;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredBacklog;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredSchedule;
import io.chronik.queues.partition.stored.StoredState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class StoredShareStatesTest {
    private final StateCluster cluster = new StateCluster(Map.of());
    private final StateStore store = cluster.node(1).store();

    /// The state after `write`, and a recovery that leaves the partition with the offsets below 10.
    private StoredState recovered(StateWrite write) {
        cluster.node(1).admin().create(key(0), 1, 0).resultNow();
        store.read(key(0), 0, Optional.empty()).resultNow();
        store.write(key(0), 0, 1, write).resultNow();
        for (var rewind : new StoredShareStates().rewind(cluster.records(), (_, _) -> 10, 0)) {
            cluster.log.append(StateCluster.STATE, MemoryRecords.withRecords(Compression.NONE, rewind.snapshot()));
        }
        cluster.moveCoordinatorTo(2);
        return store.read(key(0), 0, Optional.empty()).resultNow().state();
    }

    @Test
    void aStartOffsetBeyondTheEndMovesBack() {
        assertThat(recovered(Writes.of(25))).isEqualTo(StoredState.startingAt(10));
    }

    @Test
    void rangesAreCutOffAtTheEnd() {
        assertThat(recovered(Writes.of(2, StoredRange.finished(5, 12), StoredRange.finished(20, 30))))
                .isEqualTo(new StoredState(2, List.of(StoredRange.finished(5, 9)), StateExtension.NONE));
    }

    @Test
    void aStateWithinThePartitionKeepsItsExtension() {
        assertThat(recovered(Writes.backingOff(1, 9)).extension().listed()).hasSize(1);
    }

    @Test
    void anExtensionIsCutOffAtTheEndToo() {
        var write = new StateWrite(1, 3, 0, List.of(StoredRange.finished(4, 20)), waitingUpTo(12));

        assertThat(recovered(write)).isEqualTo(new StoredState(3, List.of(StoredRange.finished(4, 9)), waitingUpTo(9)));
    }

    private static StateExtension waitingUpTo(long last) {
        var regions = List.of(new StoredSchedule.Region(6, last, last - 5, 9_000));
        return new StateExtension(
                1,
                0,
                List.of(new StoredSchedule(new DelayRule("due", 1, DueForms.STRICT, true), true, 0, 0, regions)),
                List.of(),
                List.of(new ListedRange(8, last, 1, 5_000, false, 0)),
                List.of(new StoredBacklog(1, 7, last, last - 6)));
    }
}
