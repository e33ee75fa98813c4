package io.chronik.queues.state;

import static io.chronik.queues.state.StateCluster.key;
import static io.chronik.queues.state.Writes.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.partitions.coordinator.ShareStateAdmin;
import io.chronik.queues.partition.stored.ListedRange;
import io.chronik.queues.partition.stored.StateExtension;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.server.share.SharePartitionKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Node 2 leads the topic, and node 1 is the share coordinator.
class StateStoreTest {
    private static final int LEADER_EPOCH = 4;

    private final StateCluster cluster =
            new StateCluster(Map.of("share.coordinator.snapshot.update.records.per.snapshot", "3"));
    private final StateStore store = cluster.node(2).store();
    private final ShareStateAdmin admin = cluster.node(3).admin();

    /// Returns the state epoch.
    private int open(int partition) {
        admin.create(key(partition), 1, 0).resultNow();
        return store.read(key(partition), LEADER_EPOCH, Optional.empty())
                .resultNow()
                .stateEpoch();
    }

    private StoredState stored(int partition) {
        return store.read(key(partition), LEADER_EPOCH, Optional.empty())
                .resultNow()
                .state();
    }

    @Test
    void aWriteCompletesOnlyWhenItIsCommitted() {
        // Given
        int epoch = open(0);
        cluster.log.holdHighWatermarks();
        // When
        var write = store.write(key(0), LEADER_EPOCH, epoch, Writes.of(5, StoredRange.finished(7, 9)));
        // Then
        assertThat(write).isNotDone();
        cluster.log.releaseHighWatermarks();
        assertThat(write).isCompleted();
        cluster.moveCoordinatorTo(2);
        assertThat(stored(0)).isEqualTo(new StoredState(5, List.of(StoredRange.finished(7, 9)), StateExtension.NONE));
    }

    @Test
    void extensionsAreMergedAndSurviveSnapshotsAndAFailover() {
        // Given
        int epoch = open(0);
        for (int i = 1; i <= 10; i++)
            store.write(key(0), LEADER_EPOCH, epoch, Writes.backingOff(i, 2L * i))
                    .resultNow();
        // When
        cluster.moveCoordinatorTo(3);
        // Then
        assertThat(stored(0).extension().listed())
                .extracting(ListedRange::firstOffset)
                .containsExactly(2L, 4L, 6L, 8L, 10L, 12L, 14L, 16L, 18L, 20L);
    }

    @Test
    void onlyAGroupWithAnExtensionStoresMoreThanKafkaDoes() {
        // Given
        int epoch = open(0);
        for (int i = 1; i <= 10; i++)
            store.write(key(0), LEADER_EPOCH, epoch, Writes.of(i)).resultNow();
        // When
        store.write(key(0), LEADER_EPOCH, epoch, Writes.backingOff(1, 20)).resultNow();
        // Then
        var kafkas = new ShareCoordinatorRecordSerde();
        List<Integer> tagCounts = cluster.records().stream()
                .map(record -> kafkas.deserialize(record.key(), record.value())
                        .value()
                        .message()
                        .unknownTaggedFields()
                        .size())
                .toList();
        assertThat(tagCounts.subList(0, tagCounts.size() - 1)).containsOnly(0);
        assertThat(tagCounts.getLast()).isEqualTo(1);
    }

    @Test
    void aNewLeaderFencesTheOldOneAlsoAfterAResetAndAFailover() {
        // Given
        open(0);
        admin.reset(key(0), 1, 50).resultNow();
        store.read(key(0), LEADER_EPOCH, Optional.empty()).resultNow();
        cluster.log
                .deleteRecords(
                        StateCluster.STATE,
                        cluster.log.bounds(StateCluster.STATE).endOffset() - 1)
                .resultNow();
        cluster.moveCoordinatorTo(2);
        // When
        var read = cluster.node(3).store().read(key(0), LEADER_EPOCH - 1, Optional.empty());
        // Then
        assertThat(errorOf(read)).isEqualTo(Errors.FENCED_LEADER_EPOCH);
    }

    @Test
    void aResetTellsTheLeaderAndFencesItsWritesEvenIfTheGroupEpochIsTheSame() {
        // Given
        int epoch = open(0);
        store.write(key(0), LEADER_EPOCH, epoch, Writes.backingOff(1, 20)).resultNow();
        List<SharePartitionKey> told = new ArrayList<>();
        store.onReset(told::add);
        // When
        admin.reset(key(0), epoch, 3).resultNow();
        cluster.moveCoordinatorTo(3);
        // Then
        assertThat(told).containsExactly(key(0));
        assertThat(errorOf(store.write(key(0), LEADER_EPOCH, epoch, Writes.of(99))))
                .isEqualTo(Errors.FENCED_STATE_EPOCH);
        assertThat(stored(0)).isEqualTo(StoredState.startingAt(3));
    }

    @Test
    void aLeaderThatMissedADeletionCannotWriteIntoTheNextGroupOfThatName() {
        // Given
        int epoch = open(0);
        admin.delete(key(0)).resultNow();
        assertThat(errorOf(store.read(key(0), LEADER_EPOCH, Optional.empty()))).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        admin.create(key(0), epoch, 0).resultNow();
        // When
        var write = store.write(key(0), LEADER_EPOCH, epoch, Writes.of(99));
        // Then
        assertThat(errorOf(write)).isEqualTo(Errors.FENCED_STATE_EPOCH);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderCanAskWhetherItHasMissedAResetOrADeletion(boolean isDeleted) {
        // Given
        int epoch = open(0);
        assertThat(store.isCurrent(key(0), LEADER_EPOCH, epoch).resultNow()).isTrue();
        // When
        if (isDeleted) admin.delete(key(0)).resultNow();
        (isDeleted ? admin.create(key(0), epoch, 0) : admin.reset(key(0), epoch, 0)).resultNow();
        // Then
        assertThat(store.isCurrent(key(0), LEADER_EPOCH, epoch).resultNow()).isFalse();
        int next =
                store.read(key(0), LEADER_EPOCH, Optional.empty()).resultNow().stateEpoch();
        store.write(key(0), LEADER_EPOCH, next, Writes.of(0)).resultNow();
        assertThat(store.isCurrent(key(0), LEADER_EPOCH, next).resultNow()).isTrue();
    }

    @Test
    void aWriteThatWasGivenUpIsNotAppliedAfterALaterRead() {
        // Given
        int epoch = open(0);
        cluster.holdsRequests = true;
        var write = store.write(key(0), LEADER_EPOCH, epoch, Writes.of(99));
        cluster.lanes.advance(60_000);
        cluster.holdsRequests = false;
        assertThat(errorOf(write)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        StoredState read = stored(0);
        // When
        cluster.held.removeFirst().run();
        // Then
        assertThat(stored(0)).isEqualTo(read);
    }

    @Test
    void aLateCopyOfACreationLeavesTheStateAlone() {
        // Given
        cluster.holdsRequests = true;
        var late = admin.create(key(0), 1, 0);
        cluster.holdsRequests = false;
        store.write(key(0), LEADER_EPOCH, open(0), Writes.of(99)).resultNow();
        // When
        cluster.held.removeFirst().run();
        // Then
        assertThat(late).isCompleted();
        assertThat(stored(0).startOffset()).isEqualTo(99);
    }

    @Test
    void aWriteToASilentCoordinatorGoesToItsSuccessorAtOnce() {
        // Given
        int epoch = open(0);
        cluster.holdsRequests = true;
        var write = store.write(key(0), LEADER_EPOCH, epoch, Writes.of(99));
        cluster.holdsRequests = false;
        // When
        cluster.moveCoordinatorTo(3);
        cluster.lanes.advance(10);
        // Then
        assertThat(write).isCompleted();
        assertThat(stored(0).startOffset()).isEqualTo(99);
    }

    @Test
    void writesThatArriveWhileOthersAreInFlightShareOneRequest() {
        // Given
        for (int partition = 0; partition < 10; partition++) open(partition);
        cluster.holdsRequests = true;
        // When
        List<CompletableFuture<Void>> writes = IntStream.range(0, 10)
                .mapToObj(partition -> store.write(key(partition), LEADER_EPOCH, 1, Writes.of(100 + partition)))
                .toList();
        int requests = 0;
        for (; !cluster.held.isEmpty(); requests++) cluster.held.removeFirst().run();
        // Then
        assertThat(requests).isEqualTo(PeerCalls.MAX_ROUNDS + 1);
        assertThat(writes).allSatisfy(write -> assertThat(write).isCompleted());
        cluster.holdsRequests = false;
        assertThat(stored(7).startOffset()).isEqualTo(107);
    }

    @Test
    void rangesAndExtensionsAreCountedByTheirCoordinatorUntilTheyAreDeleted() {
        // Given
        int epoch = open(0);
        for (int i = 1; i <= 10; i++)
            store.write(key(0), LEADER_EPOCH, epoch, Writes.backingOff(i, 2L * i))
                    .resultNow();
        long usedBytes = cluster.memory.usedBytes();
        assertThat(usedBytes).isGreaterThan(stored(0).extension().heapBytes());
        // When
        cluster.moveCoordinatorTo(3);
        // Then
        assertThat(cluster.memory.usedBytes()).isEqualTo(usedBytes);
        admin.delete(key(0)).resultNow();
        assertThat(cluster.memory.usedBytes()).isZero();
    }

    @Test
    void aMissingStateNamesTheResetThatRestoresIt() {
        assertThat(store.read(key(0), LEADER_EPOCH, Optional.empty()).exceptionNow())
                .hasMessageContaining("chronik group reset");

        admin.reset(key(0), 7, 3).resultNow();

        assertThat(stored(0)).isEqualTo(StoredState.startingAt(3));
    }

    @Test
    void aGroupIdThatCannotBeStoredFailsAtOnce() {
        for (String groupId : List.of("", "\uFFFD".repeat(20_000))) {
            var read = store.read(
                    SharePartitionKey.getInstance(groupId, StateCluster.ORDERS, 0), LEADER_EPOCH, Optional.empty());

            assertThat(errorOf(read)).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        }
    }

    @Test
    void aRangeThatEndsBeforeItBeginsIsRejected() {
        int epoch = open(0);

        var write = store.write(key(0), LEADER_EPOCH, epoch, Writes.of(0, StoredRange.finished(9, 3)));

        assertThat(errorOf(write)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(stored(0).ranges()).isEmpty();
    }
}
