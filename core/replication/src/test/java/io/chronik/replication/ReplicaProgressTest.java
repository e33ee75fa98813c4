package io.chronik.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.replication.isr.IsrProposal;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaProgressTest {
    private static final int SELF = 1;
    private static final int MAX_LAG_MS = 10_000;

    private static ReplicaProgress progress(List<Integer> isr, int minInSync, long highWatermark) {
        return new ReplicaProgress(SELF, isr, minInSync, highWatermark, 0);
    }

    private static IsrProposal proposal(long id, int partitionEpoch, int... replicas) {
        List<IsrProposal.Member> members = java.util.Arrays.stream(replicas)
                .mapToObj(replica -> new IsrProposal.Member(replica, 1))
                .toList();
        return new IsrProposal(id, 1, partitionEpoch, members);
    }

    /// Replica 3 has everything, and is not in sync yet.
    private static ReplicaProgress withOneThatMayJoin() {
        ReplicaProgress progress = progress(List.of(1, 2), 1, 0);
        progress.assign(List.of(1, 2, 3), List.of(1, 2), 5);
        progress.advanceSelf(10);
        progress.advance(2, 1, 10, 10, 0);
        progress.advance(3, 1, 10, 10, 0);
        assertThat(progress.desiredIsr(MAX_LAG_MS, 1)).containsExactly(1, 2, 3);
        return progress;
    }

    @Test
    void whoWasAwayMayNotJoinWithWhatItHadBefore() {
        // Given
        ReplicaProgress progress = withOneThatMayJoin();

        // When
        progress.assign(List.of(1, 2), List.of(1, 2), 6);
        progress.assign(List.of(1, 2, 3), List.of(1, 2), 7);

        // Then
        assertThat(progress.desiredIsr(MAX_LAG_MS, 1)).containsExactly(1, 2);
        progress.advance(3, 1, 0, 10, 2);
        assertThat(progress.desiredIsr(MAX_LAG_MS, 2)).containsExactly(1, 2);
        progress.advance(3, 1, 10, 10, 3);
        assertThat(progress.desiredIsr(MAX_LAG_MS, 3)).containsExactly(1, 2, 3);
    }

    @Test
    void whoMayHaveBeenAwayInAnAssignmentThatWasMissedStartsOver() {
        // Given
        ReplicaProgress progress = withOneThatMayJoin();

        // When
        progress.assign(List.of(1, 2, 3), List.of(1, 2), 7);

        // Then
        assertThat(progress.desiredIsr(MAX_LAG_MS, 1)).containsExactly(1, 2);
        assertThat(progress.highWatermark()).isEqualTo(10);
    }

    @Test
    void highWatermarkIsTheSmallestDurableEndOfTheInSyncReplicas() {
        // Given
        ReplicaProgress progress = progress(List.of(1, 2, 3), 2, 0);
        progress.advanceSelf(10);
        progress.advance(2, 1, 7, 10, 0);

        // When
        boolean moved = progress.advance(3, 1, 9, 10, 0);

        // Then
        assertThat(moved).isTrue();
        assertThat(progress.highWatermark()).isEqualTo(7);
    }

    @Test
    void aReplicaThatHasNotReportedHoldsTheHighWatermarkBack() {
        // Given
        ReplicaProgress progress = progress(List.of(1, 2), 1, 0);

        // When
        boolean moved = progress.advanceSelf(10);

        // Then
        assertThat(moved).isFalse();
        assertThat(progress.highWatermark()).isZero();
    }

    @Test
    void highWatermarkStandsStillBelowTheMinimumInSync() {
        // Given
        ReplicaProgress progress = progress(List.of(1), 2, 5);

        // When
        boolean moved = progress.advanceSelf(10);

        // Then
        assertThat(moved).isFalse();
        assertThat(progress.highWatermark()).isEqualTo(5);
        assertThat(progress.hasEnoughInSync()).isFalse();
    }

    @Test
    void highWatermarkStandsStillWhileOthersAreEligible() {
        ReplicaProgress progress = progress(List.of(1), 1, 5);

        progress.setHasElr(true);

        assertThat(progress.advanceSelf(10)).isFalse();
    }

    @Test
    void highWatermarkNeverMovesBack() {
        // Given
        ReplicaProgress progress = progress(List.of(1), 1, 0);
        progress.advanceSelf(10);

        // When
        boolean movedByOldNews = progress.advanceSelf(4);
        boolean movedByANewReplica = progress.commit(List.of(1, 2), 2);

        // Then
        assertThat(movedByOldNews || movedByANewReplica).isFalse();
        assertThat(progress.highWatermark()).isEqualTo(10);
    }

    @Test
    void aCommittedShrinkLetsTheHighWatermarkGoOn() {
        // Given
        ReplicaProgress progress = progress(List.of(1, 2), 1, 0);
        progress.advanceSelf(10);
        progress.advance(2, 1, 3, 10, 0);

        // When
        boolean moved = progress.commit(List.of(1), 2);

        // Then
        assertThat(moved).isTrue();
        assertThat(progress.highWatermark()).isEqualTo(10);
    }

    @Test
    void aProposedShrinkDoesNotCountBeforeItIsCommitted() {
        // Given
        ReplicaProgress progress = progress(List.of(1, 2), 1, 0);
        progress.propose(proposal(1, 0, 1));

        // When
        boolean moved = progress.advanceSelf(10);

        // Then
        assertThat(moved).isFalse();
    }

    @Test
    void aProposedMemberCountsFromTheProposalOn() {
        // Given
        ReplicaProgress progress = progress(List.of(1), 1, 0);
        progress.advance(2, 1, 4, 10, 0);
        progress.propose(proposal(1, 0, 1, 2));

        // When
        progress.advanceSelf(10);

        // Then
        assertThat(progress.highWatermark()).isEqualTo(4);
    }

    @Test
    void aRejectedProposalCountsNoMore() {
        // Given
        ReplicaProgress progress = progress(List.of(1), 1, 0);
        progress.advance(2, 1, 4, 10, 0);
        progress.propose(proposal(1, 0, 1, 2));
        progress.advanceSelf(10);

        // When
        boolean moved = progress.reject(1);

        // Then
        assertThat(moved).isTrue();
        assertThat(progress.highWatermark()).isEqualTo(10);
    }

    @Test
    void aLaterProposalDoesNotMakeAnOpenEarlierOneForgotten() {
        // Given
        ReplicaProgress progress = progress(List.of(1), 1, 0);
        progress.advance(2, 1, 4, 10, 0);
        progress.advance(3, 1, 6, 10, 0);
        progress.propose(proposal(1, 0, 1, 2));
        progress.propose(proposal(2, 0, 1, 3));

        // When
        progress.advanceSelf(10);

        // Then
        assertThat(progress.highWatermark()).isEqualTo(4);
    }

    @Test
    void aNewProcessOfAFollowerBeginsWithNothing() {
        // Given
        ReplicaProgress progress = progress(List.of(1, 2), 1, 0);
        progress.advance(2, 1, 10, 10, 0);

        // When
        progress.advance(2, 2, 3, 10, 0);
        progress.advanceSelf(10);

        // Then
        assertThat(progress.highWatermark()).isEqualTo(3);
        assertThat(progress.isStale(2, 1)).isTrue();
    }

    @Test
    void aMemberThatHasNotReachedTheEndForTooLongIsNotWanted() {
        // Given
        ReplicaProgress progress = progress(List.of(1, 2, 3), 1, 0);
        progress.advance(2, 1, 10, 10, 5_000);
        progress.advance(3, 1, 9, 10, 5_000);

        // When
        List<Integer> desired = progress.desiredIsr(MAX_LAG_MS, 10_001);

        // Then
        assertThat(desired).containsExactly(1, 2);
    }

    @Test
    void aMemberThatReachesTheEndOfTheFetchBeforeKeepsUpUnderLoad() {
        // Given
        ReplicaProgress progress = progress(List.of(1, 2), 1, 0);
        progress.advance(2, 1, 10, 20, 9_000);
        progress.advance(2, 1, 20, 30, 9_500);

        // When
        List<Integer> desired = progress.desiredIsr(MAX_LAG_MS, 18_000);

        // Then
        assertThat(desired).containsExactly(1, 2);
    }

    @Test
    void aReplicaFarBehindTheLeaderDoesNotJoinAtAHighWatermarkThatStandsStill() {
        // Given
        ReplicaProgress progress = progress(List.of(1), 2, 10);
        progress.advanceSelf(5_000);

        // When
        progress.advance(2, 1, 10, 5_000, 0);
        progress.advance(2, 1, 4_999, 5_000, 1);
        List<Integer> behind = progress.desiredIsr(MAX_LAG_MS, 1);
        progress.advance(2, 1, 5_000, 5_100, 2);

        // Then
        assertThat(behind).containsExactly(1);
        assertThat(progress.desiredIsr(MAX_LAG_MS, 2)).containsExactly(1, 2);
    }

    @Test
    void aReplicaThatTookLongToCatchUpJoinsWhenItAlsoHasWhatCameMeanwhile() {
        ReplicaProgress progress = progress(List.of(1), 2, 10);
        progress.advance(2, 1, 10, 5_000, 0);

        progress.advance(2, 1, 5_000, 9_000, 60_000);
        List<Integer> behind = progress.desiredIsr(MAX_LAG_MS, 60_000);
        progress.advance(2, 1, 9_000, 9_100, 61_000);

        assertThat(behind).containsExactly(1);
        assertThat(progress.desiredIsr(MAX_LAG_MS, 61_000)).containsExactly(1, 2);
    }

    @Test
    void aReplicaThatHasLeftDoesNotReturnOnTheStrengthOfAnEarlierCatchUp() {
        ReplicaProgress progress = withOneThatMayJoin();
        progress.commit(List.of(1, 2, 3), 6);
        progress.setMinInSync(3);
        progress.commit(List.of(1, 2), 7);

        progress.advance(3, 1, 10, 5_000, 2);

        assertThat(progress.desiredIsr(MAX_LAG_MS, 2)).containsExactly(1, 2);
    }
}
