package io.chronik.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.replication.isr.IsrProposal;
import io.chronik.replication.isr.IsrProposalResult;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class IsrProposerTest {
    private static final int MAX_LAG_MS = 10_000;

    @Test
    void aResponseOfAnotherProposalChangesNothing() {
        // Given
        Assignment assignment = new Assignment(List.of(1, 2), List.of(1), 1, 1, 0, -1);
        ReplicaProgress progress = new ReplicaProgress(1, assignment.isr(), 1, 0, 0);
        IsrProposer proposed = new IsrProposer(progress, _ -> false);
        progress.advance(2, 1, 0, 0, 0);
        IsrProposal asked = proposed.next(assignment, MAX_LAG_MS, 0).orElseThrow();

        // When
        boolean moved = proposed.onResult(
                asked.proposalId() + 1, new IsrProposalResult.Rejected(Errors.INVALID_UPDATE_VERSION), 0);

        // Then
        assertThat(moved).isFalse();
        assertThat(proposed.next(assignment, MAX_LAG_MS, 0)).isEmpty();
    }

    @Test
    void aFencedFollowerDoesNotKeepAnotherOutOfTheIsr() {
        Assignment assignment = new Assignment(List.of(1, 2, 3), List.of(1), 1, 1, 0, -1);
        ReplicaProgress progress = new ReplicaProgress(1, assignment.isr(), 1, 0, 0);
        IsrProposer proposer = new IsrProposer(progress, member -> member.replica() == 3);

        progress.advance(3, 1, 0, 0, 0);
        assertThat(proposer.next(assignment, MAX_LAG_MS, 0)).isEmpty();
        progress.advance(2, 1, 0, 0, 0);

        assertThat(proposer.next(assignment, MAX_LAG_MS, 0).orElseThrow().replicas())
                .containsExactly(1, 2);
    }
}
