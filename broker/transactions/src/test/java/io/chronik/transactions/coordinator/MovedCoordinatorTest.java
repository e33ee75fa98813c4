package io.chronik.transactions.coordinator;

import static io.chronik.transactions.coordinator.TransactionNode.TIMEOUT_MS;
import static io.chronik.transactions.coordinator.TransactionNode.errorOf;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.transactions.coordinator.Transaction.Status;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In each state of a transaction another node takes over.
class MovedCoordinatorTest {
    private final TransactionNode node = new TransactionNode();

    @ParameterizedTest
    @ValueSource(shorts = {0, 1, 2})
    void aProducerKeepsItsEpoch(short version) {
        // Given
        node.version = version;
        ProducerAndEpoch producer = node.init(null).join();

        // When
        node.move();

        // Then
        assertThat(node.status()).isEqualTo(Status.EMPTY);
        assertThat(errorOf(node.add(producer))).isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @ValueSource(shorts = {0, 1, 2})
    void anOpenTransactionStaysOpen(short version) {
        // Given
        node.version = version;
        ProducerAndEpoch producer = node.begun();

        // When
        node.move();

        // Then
        assertThat(node.status()).isEqualTo(Status.ONGOING);
        assertThat(errorOf(node.end(producer, true))).isEqualTo(Errors.NONE);
        assertThat(node.status()).isEqualTo(Status.COMPLETE_COMMIT);
    }

    @Test
    void itsTimeGoesOn() {
        // Given
        node.begun();
        node.lanes.advance(TIMEOUT_MS / 2);
        node.move();
        node.lanes.advance(TIMEOUT_MS / 2 - 1);
        Status before = node.status();

        // When
        node.lanes.advance(1);

        // Then
        assertThat(before).isEqualTo(Status.ONGOING);
        assertThat(node.status()).isEqualTo(Status.COMPLETE_ABORT);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "2, true", "2, false"})
    void whatIsDecidedIsToldByTheNextOne(short version, boolean commit) {
        // Given
        node.version = version;
        ProducerAndEpoch producer = node.begun();
        node.markers.hold();
        ProducerAndEpoch next = node.end(producer, commit).join();

        // When
        node.move();
        node.markers.release();

        // Then
        assertThat(node.markers.ends).hasSize(2);
        MarkerWriter.End first = node.markers.ends.getFirst();
        MarkerWriter.End second = node.markers.ends.getLast();
        assertThat(first.isWanted().getAsBoolean()).isFalse();
        assertThat(second.isWanted().getAsBoolean()).isTrue();
        assertThat(second.coordinatorEpoch()).isGreaterThan(first.coordinatorEpoch());
        assertThat(second.producer()).isEqualTo(first.producer());
        assertThat(second.partitions()).isEqualTo(first.partitions());
        assertThat(node.status()).isEqualTo(commit ? Status.COMPLETE_COMMIT : Status.COMPLETE_ABORT);
        assertThat(errorOf(node.add(next))).isEqualTo(Errors.NONE);
    }

    /// Otherwise the next transaction could begin while the markers of this leadership are on their way, which
    /// would end it: older producers keep their epoch from one to the next.
    @ParameterizedTest
    @ValueSource(shorts = {0, 1, 2})
    void theMarkersOfAnEarlierLeadershipDoNotCompleteIt(short version) {
        // Given
        node.version = version;
        ProducerAndEpoch producer = node.begun();
        node.markers.hold();
        ProducerAndEpoch next = node.end(producer, true).join();
        node.move();

        // When
        node.markers.releaseFirst();

        // Then
        assertThat(node.status()).isEqualTo(Status.PREPARE_COMMIT);
        CompletableFuture<Void> added = node.add(next);
        assertThat(added).isNotDone();
        // When
        node.markers.release();
        // Then
        assertThat(errorOf(added)).isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "2, true", "2, false"})
    void anEndIsAnsweredAgainAsBefore(short version, boolean commit) {
        // Given
        node.version = version;
        ProducerAndEpoch producer = node.begun();
        ProducerAndEpoch next = node.end(producer, commit).join();

        // When
        node.move();

        // Then
        assertThat(node.end(producer, commit).join()).isEqualTo(next);
        assertThat(errorOf(node.end(producer, !commit))).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(node.markers.ends).hasSize(1);
    }

    @Test
    void anEndThatWasNotCommittedHasNotHappened() {
        // Given
        ProducerAndEpoch producer = node.begun();
        node.log.holdHighWatermarks();
        CompletableFuture<ProducerAndEpoch> end = node.end(producer, true);
        assertThat(end).isNotDone();

        // When
        node.move();
        node.log.releaseHighWatermarks();

        // Then
        assertThat(errorOf(end)).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(node.markers.ends).isEmpty();
        assertThat(node.status()).isEqualTo(Status.ONGOING);
        assertThat(errorOf(node.end(producer, false))).isEqualTo(Errors.NONE);
    }

    @Test
    void whoeverWaitsIsSentToTheNextOne() {
        // Given
        ProducerAndEpoch producer = node.begun();
        node.markers.hold();
        CompletableFuture<Void> added = node.add(node.end(producer, true).join());

        // When
        node.resign();

        // Then
        assertThat(errorOf(added)).isEqualTo(Errors.NOT_COORDINATOR);
    }

    @ParameterizedTest
    @CsvSource({"0", "2"})
    void aCommitAfterTheTimeoutIsFenced(short version) {
        // Given
        node.version = version;
        ProducerAndEpoch producer = node.begun();

        // When
        node.lanes.advance(3_600_000);

        // Then
        assertThat(errorOf(node.end(producer, true))).isEqualTo(Errors.PRODUCER_FENCED);
        node.move();
        assertThat(errorOf(node.end(producer, true))).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void addingAPartitionDoesNotRestartTheTimeout() {
        // Given
        ProducerAndEpoch producer = node.begun();
        long startMs = requireNonNull(node.known()).startMs();
        node.lanes.advance(TransactionNode.TIMEOUT_MS / 2);

        // When
        node.add(producer, new TopicPartition("t", 1)).join();

        // Then
        assertThat(requireNonNull(node.known()).startMs()).isEqualTo(startMs);
    }
}
