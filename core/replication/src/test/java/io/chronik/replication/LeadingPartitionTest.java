package io.chronik.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.config.LogSettings;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.replication.append.CoordinatorAppendResult;
import io.chronik.replication.fetch.FollowerPosition;
import io.chronik.replication.isr.IsrProposal;
import io.chronik.replication.isr.IsrProposalResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A partition that leads; its follower is the test.
class LeadingPartitionTest extends OneReplica {
    @Test
    void anAppendIsAcknowledgedWhenTheFollowerHasItDurably() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF, OTHER));
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();
        partition.onFollowerFetch(new FollowerPosition(OTHER, 7, 1, 0, -1, 0));
        assertThat(answers).isEmpty();

        // When
        FollowerCheck check = partition.onFollowerFetch(new FollowerPosition(OTHER, 7, 1, 1, 1, 0));

        // Then
        assertThat(check).isInstanceOf(FollowerCheck.Serve.class);
        assertThat(answers).containsExactly(new AppendOutcome.Committed(0, -1, 0));
    }

    @Test
    void aReplicaThatIsBeingAddedIsRequiredOnlyOnceItHasJoined() {
        // Given
        Partition strict = open(LogSettings.defaults(), 2);
        strict.assign(new Assignment(List.of(SELF, OTHER), List.of(SELF), SELF, 1, 1, -1, null, 1, false, true));

        // When
        strict.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();
        strict.assign(led(SELF, 1, 2, SELF, OTHER));
        strict.assign(led(SELF, 1, 3, SELF));
        strict.append(Batches.of(1_000, "b"), Acks.ALL, TIMEOUT_MS, answers::add);

        // Then
        assertThat(answers)
                .containsExactly(new AppendOutcome.Committed(0, -1, 0), new AppendOutcome.NotEnoughReplicas(1, 2));
    }

    @Test
    void fetchesOfOtherEpochsAndOfOldProcessesDoNotCount() {
        // Given
        partition.assign(led(SELF, 5, 5, SELF, OTHER));
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();
        partition.onFollowerFetch(new FollowerPosition(OTHER, 8, 5, 0, -1, 0));

        // When
        var older = partition.onFollowerFetch(new FollowerPosition(OTHER, 8, 4, 1, 5, 0));
        var newer = partition.onFollowerFetch(new FollowerPosition(OTHER, 8, 6, 1, 5, 0));
        var ghost = partition.onFollowerFetch(new FollowerPosition(OTHER, 7, 5, 1, 5, 0));
        var stranger = partition.onFollowerFetch(new FollowerPosition(9, 8, 5, 1, 5, 0));

        // Then
        assertThat(List.of(older, newer, ghost, stranger))
                .containsExactly(
                        new FollowerCheck.Rejected(Errors.FENCED_LEADER_EPOCH),
                        new FollowerCheck.Rejected(Errors.UNKNOWN_LEADER_EPOCH),
                        new FollowerCheck.Rejected(Errors.STALE_BROKER_EPOCH),
                        new FollowerCheck.Rejected(Errors.NOT_LEADER_OR_FOLLOWER));
        assertThat(answers).isEmpty();
    }

    @Test
    void aFollowerWithRecordsThatTheLeaderNeverHadIsToldSo() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF, OTHER));
        partition.append(Batches.of(1_000, "a"), Acks.LEADER, TIMEOUT_MS, answers::add);
        syncer.runRound();
        partition.assign(led(SELF, 3, 3, SELF, OTHER));

        // When
        var check = partition.onFollowerFetch(new FollowerPosition(OTHER, 7, 3, 4, 2, 0));

        // Then
        assertThat(check).isInstanceOfSatisfying(FollowerCheck.Diverged.class, diverged -> {
            assertThat(diverged.end().epoch()).isEqualTo(1);
            assertThat(diverged.end().endOffset()).isEqualTo(1);
        });
        assertThat(partition.view().highWatermark()).isZero();
    }

    @Test
    void aSilentFollowerIsProposedToLeaveAndTheShrinkCountsWhenItIsCommitted() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF, OTHER));
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();

        // When
        lane.advance(MAX_LAG_MS + 1);
        partition.checkIsr();

        // Then
        IsrProposal proposal = peers.proposals.getLast();
        assertThat(proposal.replicas()).containsExactly(SELF);
        assertThat(proposal.partitionEpoch()).isEqualTo(1);
        partition.onIsrProposalResult(proposal, new IsrProposalResult.Committed(2));
        assertThat(answers).isEmpty();
        partition.assign(led(SELF, 1, 2, SELF));
        assertThat(answers).containsExactly(new AppendOutcome.Committed(0, -1, 0));
    }

    @Test
    void aProposalWithoutAResponseHoldsTheHighWatermarkAndIsAskedAgain() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF));
        partition.onFollowerFetch(new FollowerPosition(OTHER, 7, 1, 0, -1, 0));
        IsrProposal joining = peers.proposals.getLast();
        assertThat(joining.replicas()).containsExactly(SELF, OTHER);

        // When
        partition.onIsrProposalResult(joining, new IsrProposalResult.Unknown());
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();
        partition.checkIsr();
        assertThat(peers.proposals).hasSize(1);
        lane.advance(500);
        partition.checkIsr();

        // Then
        assertThat(answers).isEmpty();
        assertThat(peers.proposals).hasSize(2);
    }

    @Test
    void aNewLeaderServesTheLatestOffsetOnlyWhenAllThatItBeganWithIsCommitted() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF, OTHER));
        partition.append(Batches.of(1_000, "a", "b"), Acks.LEADER, TIMEOUT_MS, answers::add);
        syncer.runRound();

        // When
        partition.assign(led(SELF, 2, 2, SELF, OTHER));

        // Then
        assertThat(partition.view().servesLatest()).isFalse();
        partition.onFollowerFetch(new FollowerPosition(OTHER, 7, 2, 2, 1, 0));
        assertThat(partition.view().servesLatest()).isTrue();
        assertThat(partition.view().highWatermark()).isEqualTo(2);
    }

    /// A restored partition begins to lead in a new epoch, and a promoted mirror goes on in the same.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theLatestOffsetIsNotServedWhileAnAbandonedTransactionHidesCommittedRecords(int leaderEpoch) {
        // Given
        partition.assign(new Assignment(List.of(SELF), List.of(SELF), SELF, 1, 1, -1, "link", 0, false, true));
        var record = new SimpleRecord(1_000, new byte[1]);
        partition
                .mirror()
                .append(
                        MemoryRecords.withTransactionalRecords(Compression.NONE, 7, (short) 0, 0, record)
                                .buffer(),
                        1,
                        1);
        partition
                .mirror()
                .append(MemoryRecords.withRecords(1, Compression.NONE, record).buffer(), 2, 1);
        syncer.runRound();

        // When
        partition.assign(new Assignment(List.of(SELF), List.of(SELF), SELF, leaderEpoch, 2, -1));

        // Then
        assertThat(partition.view().highWatermark()).isEqualTo(2);
        assertThat(partition.view().lastStableOffset()).isZero();
        assertThat(partition.view().servesLatest()).isFalse();
        syncer.runRound();
        assertThat(partition.view().servesLatest()).isTrue();
        assertThat(partition.view().lastStableOffset()).isEqualTo(3);
    }

    @Test
    void theLatestOffsetAlsoWaitsForAMarkerThatWasMissedInTheTrash() {
        partition.assign(led(SELF, 1, 1, SELF));

        partition.writer().appendMissedMarker(new EndMarker(7, (short) 0, 0, false), 1, answers::add);

        assertThat(partition.view().servesLatest()).isFalse();
        syncer.runRound();
        assertThat(partition.view().servesLatest()).isTrue();
    }

    @Test
    void aNewMirrorReportsNoEndUntilItHasItsStart() {
        partition.assign(new Assignment(List.of(SELF), List.of(SELF), SELF, 1, 1, -1, "link", 0, false, true));
        partition
                .mirror()
                .append(
                        MemoryRecords.withRecords(5, Compression.NONE, new SimpleRecord(new byte[1]))
                                .buffer(),
                        6,
                        1);
        partition.mirror().onSourceStart(5, 1);
        List<Long> servedStarts = new ArrayList<>();
        partition.addListener(view -> {
            if (view.servesLatest() && view.highWatermark() > 0) servedStarts.add(view.startOffset());
        });

        syncer.runRound();

        assertThat(servedStarts).containsOnly(5L);
    }

    @Test
    void theNodesOwnBatchMayExceedTheLimitForClients() {
        partition.assign(led(SELF, 1, 1, SELF));

        partition.writer().append(Batches.of(1_000, "x".repeat(2 << 20)), 1, TIMEOUT_MS, answers::add);
        syncer.runRound();

        assertThat(answers).containsExactly(new AppendOutcome.Committed(0, -1, 0));
    }

    @Test
    void aCoordinatorOfAnEarlierLeaderEpochWritesNothing() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF, OTHER));
        partition.assign(led(OTHER, 2, 2, SELF, OTHER));

        // When
        partition.assign(led(SELF, 3, 3, SELF, OTHER));

        // Then
        assertThat(partition.writer().appendAsCoordinator(Batches.of(1_000, "a"), 1))
                .isEqualTo(new CoordinatorAppendResult.NotLeader());
        assertThat(partition.writer().appendAsCoordinator(Batches.of(1_000, "a"), 3))
                .isEqualTo(new CoordinatorAppendResult.Appended(1));
    }

    @Test
    void belowTheMinimumInSyncWhatWaitsIsToldAtOnce() {
        // Given
        partition.configure(LogSettings.defaults(), 2);
        partition.assign(led(SELF, 1, 1, SELF, OTHER));
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);

        // When
        partition.assign(led(SELF, 1, 2, SELF));

        // Then
        assertThat(answers).containsExactly(new AppendOutcome.NotEnoughReplicasAfterAppend(1, 2));
    }

    /// Who is answered may use the buffer for the next request.
    @Test
    void whatWasRejectedIsRememberedBeforeItsSenderIsAnswered() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF));
        partition.append(Batches.of(1_000, "removed"), Acks.LEADER, TIMEOUT_MS, answers::add);
        syncer.runRound();
        partition.retention().deleteRecordsBefore(1);
        partition.configure(LogSettings.defaults(), 2);
        MemoryRecords first = Batches.idempotent(9, 0, 5, "a", "b");
        partition.append(first, Acks.ALL, TIMEOUT_MS, answer -> {
            answers.add(answer);
            Arrays.fill(first.buffer().array(), (byte) 0);
        });

        // When
        partition.assign(led(SELF, 1, 2, SELF, OTHER));
        partition.append(Batches.idempotent(9, 0, 7, "c"), Acks.ALL, TIMEOUT_MS, answers::add);

        // Then
        assertThat(answers).hasSize(3).contains(new AppendOutcome.NotEnoughReplicas(1, 2));
        assertThat(answers.getLast())
                .isInstanceOfSatisfying(
                        AppendOutcome.Rejected.class,
                        rejected -> assertThat(rejected.error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS));
    }

    @Test
    void changedSettingsDoNotForgetTheFollowers() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF, OTHER));
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);
        partition.onFollowerFetch(new FollowerPosition(OTHER, 7, 1, 1, 1, 0));

        // When
        partition.configure(LogSettings.defaults(), 2);
        syncer.runRound();

        // Then
        assertThat(answers).containsExactly(new AppendOutcome.Committed(0, -1, 0));
    }

    @Test
    void aBatchDoesNotOvertakeOneThatCameBeforeThisReplicaLed() {
        // Given
        leadALogWithoutItsBeginning();
        partition.assign(led(OTHER, 2, 2, SELF, OTHER));
        assertThat(answerTo(0)).isInstanceOf(AppendOutcome.NotLeader.class);

        // When
        partition.assign(led(SELF, 3, 3, SELF));

        // Then
        assertThatTheFirstBatchComesFirst();
    }

    @Test
    void aBatchDoesNotOvertakeOneThatTheDiskRejected() {
        // Given
        leadALogWithoutItsBeginning();
        disk.capacity(0);
        assertThat(answerTo(0)).isInstanceOf(AppendOutcome.StorageFailed.class);

        // When
        disk.capacity(Long.MAX_VALUE);

        // Then
        assertThatTheFirstBatchComesFirst();
    }

    /// Such a log takes any sequence of a producer that it does not know.
    private void leadALogWithoutItsBeginning() {
        partition.assign(led(SELF, 1, 1, SELF));
        partition.append(Batches.of(1_000, "a", "b"), Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();
        partition.retention().deleteRecordsBefore(1);
    }

    private void assertThatTheFirstBatchComesFirst() {
        assertThat(answerTo(1))
                .isInstanceOfSatisfying(
                        AppendOutcome.Rejected.class,
                        rejected -> assertThat(rejected.error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS));
        assertThat(List.of(answerTo(0), answerTo(1)))
                .containsExactly(new AppendOutcome.Committed(2, -1, 1), new AppendOutcome.Committed(3, -1, 1));
    }

    private AppendOutcome answerTo(int sequence) {
        answers.clear();
        partition.append(Batches.idempotent(7, 0, sequence, "c"), Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();
        return answers.getFirst();
    }

    @Test
    void nothingIsCommittedUntilTheControllerHasDroppedTheEligibleReplicas() {
        // Given a controller with a higher min.insync.replicas than this leader's
        partition.assign(new Assignment(List.of(SELF, OTHER), List.of(SELF), SELF, 1, 1, -1, null, 0, true, true));

        // When
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();

        // Then
        assertThat(answers).isEmpty();
        assertThat(peers.proposals.getLast().replicas()).containsExactly(SELF);
        partition.assign(led(SELF, 1, 2, SELF));
        assertThat(answers).singleElement().isInstanceOf(AppendOutcome.Committed.class);
    }
}
