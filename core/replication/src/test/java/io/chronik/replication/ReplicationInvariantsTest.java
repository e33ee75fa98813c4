package io.chronik.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Invariant;
import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.TestLogs;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogView;
import io.chronik.replication.fetch.FetchResult;
import io.chronik.replication.isr.IsrProposal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// A wrong step of a role is stopped before the log, the view or a peer sees it.
class ReplicationInvariantsTest extends OneReplica {
    private static final int THIRD = 3;

    private final PartitionLog log = openLog(LogSettings.defaults());

    /// Has the offsets 0 to 3, of which two are committed and three durable.
    private final ReplicaState replica;

    ReplicationInvariantsTest() throws IOException {
        for (int i = 0; i < 3; i++) append();
        TestLogs.sync(log);
        append();
        replica = new ReplicaState(partition, log.id(), SELF, lane, () -> 1_000, log, syncer, peers, 2);
        replica.assign(led(OTHER, 5, 5, SELF, OTHER));
    }

    private void append() {
        var _ = log.appendAsLeader(Batches.of(1_000, "value"), 1, Origin.CLIENT, 1_000);
    }

    private void assertStopped(ThrowingCallable step, String message) {
        LogView logBefore = log.view();
        PartitionView before = replica.view();
        assertThatThrownBy(step).isInstanceOf(Invariant.Violation.class).hasMessageContaining(message);
        assertThat(log.view()).isSameAs(logBefore);
        assertThat(replica.view()).isSameAs(before);
        assertThat(replica.highWatermark()).isEqualTo(2);
    }

    @Test
    void theHighWatermarkNeitherFallsNorPassesTheDurableEnd() {
        assertStopped(() -> replica.commit(1), "would fall from 2 to 1");
        assertStopped(() -> replica.commit(4), "would pass the durable end 3");
    }

    @Test
    void committedRecordsAreTruncatedOnlyAfterAnUncleanElection() {
        assertStopped(() -> replica.truncateTo(1), "without an unclean election");
        assertStopped(() -> replica.restartAt(1), "would restart at 1");

        replica.assign(new Assignment(List.of(SELF, OTHER), List.of(OTHER), OTHER, 6, 6, 6));
        assertThat(replica.truncateTo(1)).isEqualTo(1);
    }

    @Test
    void uncommittedRecordsAreNotDeleted() {
        assertStopped(() -> replica.deleteBelow(3), "the log start 3 would pass the high watermark 2");
    }

    @Test
    void theLeaderEpochDoesNotFall() {
        assertStopped(() -> replica.assign(led(SELF, 4, 6, SELF)), "would fall from 5 to 4");
        assertThat(replica.assignment().leaderEpoch()).isEqualTo(5);
    }

    @Test
    void theLastStableOffsetDoesNotPassTheHighWatermark() {
        assertStopped(
                () -> new PartitionView(
                        replica.assignment(),
                        PartitionView.Role.LEADING,
                        2,
                        log.lastStableOffset(3),
                        true,
                        log.view(),
                        RemotePart.NONE,
                        false,
                        log.start(),
                        Optional.empty(),
                        Optional.empty()),
                "the last stable offset 3");
    }

    @Test
    void aFollowerAcknowledgesNothingThatIsNotDurable() {
        // Given
        Following following = new Following(replica, () -> 1, MAX_LAG_MS);
        replica.become(following);
        following.begin();
        syncer.runRound();
        append();

        // Then
        assertStopped(following::exchangeStarts, "would acknowledge offset 5, above its durable end 4");
        assertThat(peers.lastPoint().fetchOffset()).isEqualTo(4);
    }

    @Test
    void nothingIsCommittedThatAPossibleNextLeaderLacks() {
        // Given
        List<Integer> both = List.of(SELF, OTHER);
        ReplicaProgress progress = new ReplicaProgress(SELF, both, 2, 0, 0);
        progress.advanceSelf(3);
        progress.advance(OTHER, 1, 3, 3, 0);

        // Then
        progress.checkCommittedBy(led(SELF, 5, 5, SELF, OTHER));
        assertStopped(() -> progress.checkCommittedBy(led(SELF, 5, 5, SELF, OTHER, THIRD)), "node 3 of the ISR");
        assertStopped(() -> progress.checkCommittedBy(led(SELF, 5, 5, SELF)), "where 2 are required");
        Assignment withElr = new Assignment(both, both, SELF, 5, 5, -1, null, 0, true, true);
        assertStopped(() -> progress.checkCommittedBy(withElr), "outside the ISR may lead");
    }

    @Test
    void noReplicaIsProposedForTheIsrWithoutTheCommittedRecords() {
        // Given
        ReplicaProgress progress = new ReplicaProgress(SELF, List.of(SELF), 1, 2, 0);
        progress.advance(OTHER, 1, 1, 3, 0);
        var members = List.of(new IsrProposal.Member(SELF, 1), new IsrProposal.Member(OTHER, 1));

        // Then
        assertStopped(() -> progress.propose(new IsrProposal(1, 5, 5, members)), "node 2 would join the ISR");
        assertThat(progress.maximalIsr()).containsExactly(SELF);
    }

    @Test
    void aFollowerThatCannotWriteTheBatchAroundItsLogStartViolatesNothingAndTriesAgain() {
        // Given
        LogStart insideBatch = LogStart.confirmed(1);
        partition.assign(led(OTHER, 1, 1, OTHER));
        partition.onFetched(new FetchResult.OutOfRange(peers.lastPoint().fetchId(), insideBatch, 2, LogHistory.NONE));
        var batch = Batches.of(1_000, "deleted", "kept");
        batch.batches().iterator().next().setPartitionLeaderEpoch(1);
        disk.faults((_, path) -> {
            if (path.toString().endsWith(".log")) throw new IOException("No space left on device");
        });
        partition.onFetched(new FetchResult.Records(peers.lastPoint().fetchId(), batch, 2, insideBatch));
        int fetchCount = peers.points.size();

        // When
        lane.advance(1_000);

        // Then
        assertThat(partition.view().log().endOffset()).isZero();
        assertThat(peers.points).hasSize(fetchCount + 1);
    }
}
