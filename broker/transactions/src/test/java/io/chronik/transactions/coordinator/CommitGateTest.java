package io.chronik.transactions.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.records.CommitPause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommitGateTest {
    private final TransactionNode node = new TransactionNode();

    private CommitPause.Shard pause(long durationMs) {
        return node.transactions
                .pauseCommits(CommitPause.BACKUP, durationMs)
                .getFirst()
                .join();
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, 2})
    void aCommitIsNeitherAcknowledgedNorMarkedDuringAPause(short version) {
        // Given
        node.version = version;
        ProducerAndEpoch producer = node.begun();
        CommitPause.Shard paused = pause(1_000);

        // When
        var commit = node.end(producer, true);

        // Then
        assertThat(commit).isNotDone();
        assertThat(node.markers.ends).isEmpty();
        assertThat(pause(0)).isEqualTo(paused);
        assertThat(commit).isCompleted();
    }

    @Test
    void aQueryDoesNotEndThePauseOfABackup() {
        ProducerAndEpoch producer = node.begun();
        pause(1_000);
        node.transactions.pauseCommits(1, 1_000).getFirst().join();
        var commit = node.end(producer, true);

        node.transactions.pauseCommits(1, 0).getFirst().join();

        assertThat(commit).isNotDone();
        pause(0);
        assertThat(commit).isCompleted();
    }

    @Test
    void aPauseEndsByItselfAndTheCountShowsIt() {
        ProducerAndEpoch producer = node.begun();
        CommitPause.Shard paused = pause(1_000);
        var commit = node.end(producer, true);

        node.lanes.advance(1_000);

        assertThat(commit).isCompleted();
        assertThat(pause(0).commitCount()).isNotEqualTo(paused.commitCount());
    }

    @Test
    void theUnfinishedCommitOfAnEarlierCoordinatorMustDrain() {
        node.markers.hold();
        node.end(node.begun(), true).join();

        node.move();

        assertThat(pause(1_000).isDrained()).isFalse();
        assertThat(pause(1_000).committingTopics()).containsExactly("t");
        node.markers.release();
        assertThat(pause(1_000).isDrained()).isTrue();
        assertThat(pause(0).topics()).containsExactly("t");
    }

    @Test
    void anAbortDoesNotWait() {
        ProducerAndEpoch producer = node.begun();
        pause(1_000);

        assertThat(node.end(producer, false)).isCompleted();
    }
}
