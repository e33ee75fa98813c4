package io.chronik.transactions.coordinator;

import static io.chronik.transactions.coordinator.TransactionNode.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.coordinators.InMemoryCoordinatorLog;
import io.chronik.transactions.coordinator.Transaction.Status;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedWritesTest {
    private final FailingLog log = new FailingLog();
    private final TransactionNode node = new TransactionNode(log, Map.of());

    private static final class FailingLog extends InMemoryCoordinatorLog {
        Errors failure = Errors.NONE;

        @Override
        public long append(TopicPartition partition, MemoryRecords records) {
            if (failure != Errors.NONE) throw failure.exception();
            return super.append(partition, records);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_ENOUGH_REPLICAS, COORDINATOR_NOT_AVAILABLE",
        "NOT_LEADER_OR_FOLLOWER, NOT_COORDINATOR",
        "KAFKA_STORAGE_ERROR, NOT_COORDINATOR"
    })
    void whatIsNotWrittenHasNotHappened(Errors failure, Errors told) {
        // Given
        ProducerAndEpoch producer = node.begun();
        log.failure = failure;

        // When
        CompletableFuture<ProducerAndEpoch> end = node.end(producer, true);
        log.failure = Errors.NONE;

        // Then
        assertThat(errorOf(end)).isEqualTo(told);
        assertThat(node.status()).isEqualTo(Status.ONGOING);
        assertThat(node.markers.ends).isEmpty();
        assertThat(errorOf(node.end(producer, true))).isEqualTo(Errors.NONE);
        assertThat(node.status()).isEqualTo(Status.COMPLETE_COMMIT);
    }

    @Test
    void theEndIsWrittenDownWhenThatIsPossibleAgain() {
        // Given
        ProducerAndEpoch producer = node.begun();
        node.markers.hold();
        ProducerAndEpoch next = node.end(producer, true).join();
        log.failure = Errors.NOT_ENOUGH_REPLICAS;
        node.markers.release();
        node.lanes.advance(10_000);
        assertThat(node.status()).isEqualTo(Status.PREPARE_COMMIT);

        // When
        log.failure = Errors.NONE;
        node.lanes.advance(1_000);

        // Then
        assertThat(node.status()).isEqualTo(Status.COMPLETE_COMMIT);
        assertThat(errorOf(node.add(next))).isEqualTo(Errors.NONE);
    }

    @Test
    void aTimeOutIsTriedAgain() {
        // Given
        node.begun();
        log.failure = Errors.NOT_ENOUGH_REPLICAS;
        node.lanes.advance(2 * TransactionNode.TIMEOUT_MS);
        assertThat(node.status()).isEqualTo(Status.ONGOING);

        // When
        log.failure = Errors.NONE;
        node.lanes.advance(1_000);

        // Then
        assertThat(node.status()).isEqualTo(Status.COMPLETE_ABORT);
    }

    /// As when a replica is gone that is in sync, and the set does not shrink.
    @Test
    void anEndThatIsCommittedLateIsToldToThePartitions() {
        // Given
        ProducerAndEpoch producer = node.begun();
        log.holdHighWatermarks();
        CompletableFuture<ProducerAndEpoch> end = node.end(producer, true);
        node.lanes.advance(25_000);
        assertThat(errorOf(end)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(node.markers.ends).isEmpty();

        // When
        log.releaseHighWatermarks();
        node.lanes.advance(1_000);

        // Then
        assertThat(node.status()).isEqualTo(Status.COMPLETE_COMMIT);
        assertThat(node.markers.ends).hasSize(1);
        assertThat(errorOf(node.end(producer, true))).isEqualTo(Errors.NONE);
    }
}
