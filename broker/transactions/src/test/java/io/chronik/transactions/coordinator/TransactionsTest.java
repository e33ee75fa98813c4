package io.chronik.transactions.coordinator;

import static io.chronik.transactions.coordinator.TransactionNode.TIMEOUT_MS;
import static io.chronik.transactions.coordinator.TransactionNode.WRITTEN;
import static io.chronik.transactions.coordinator.TransactionNode.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.transactions.coordinator.Transaction.Status;
import io.chronik.transactions.coordinator.Transactions.Terms;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionsTest {
    private final TransactionNode node = new TransactionNode();

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "1, true", "1, false", "2, true", "2, false"})
    void aTransactionBeginsAndEnds(short version, boolean commit) {
        // Given
        node.version = version;
        ProducerAndEpoch producer = node.begun();
        assertThat(node.status()).isEqualTo(Status.ONGOING);

        // When
        ProducerAndEpoch next = node.end(producer, commit).join();

        // Then
        short epoch = version == Transaction.RAISING_EPOCHS ? (short) 1 : 0;
        assertThat(next).isEqualTo(new ProducerAndEpoch(producer.producerId(), epoch));
        assertThat(node.status()).isEqualTo(commit ? Status.COMPLETE_COMMIT : Status.COMPLETE_ABORT);
        assertThat(node.markers.ends).singleElement().satisfies(end -> {
            assertThat(end.producer()).isEqualTo(next);
            assertThat(end.commits()).isEqualTo(commit);
            assertThat(end.partitions()).isEqualTo(WRITTEN);
            assertThat(end.coordinatorEpoch()).isEqualTo(1);
            assertThat(end.isWanted().getAsBoolean()).isTrue();
        });
        assertThat(errorOf(node.add(next))).isEqualTo(Errors.NONE);
    }

    // ---- Waiting for the end before ----

    @Test
    void aDecidedEndIsAnsweredBeforeThePartitionsKnow() {
        // Given
        ProducerAndEpoch producer = node.begun();
        node.markers.hold();

        // When
        CompletableFuture<ProducerAndEpoch> end = node.end(producer, true);

        // Then
        assertThat(errorOf(end)).isEqualTo(Errors.NONE);
        assertThat(node.status()).isEqualTo(Status.PREPARE_COMMIT);
    }

    @Test
    void theNextTransactionWaitsForThat() {
        // Given
        ProducerAndEpoch producer = node.begun();
        node.markers.hold();
        ProducerAndEpoch next = node.end(producer, true).join();

        // When
        CompletableFuture<Void> added = node.add(next);
        CompletableFuture<ProducerAndEpoch> another = node.init(null);
        assertThat(added).isNotDone();
        assertThat(another).isNotDone();
        node.markers.release();

        // Then
        assertThat(errorOf(added)).isEqualTo(Errors.NONE);
        assertThat(errorOf(another)).isEqualTo(Errors.NONE);
    }

    @Test
    void whoeverWaitsForLongIsToldToComeAgain() {
        // Given
        ProducerAndEpoch producer = node.begun();
        node.markers.hold();
        ProducerAndEpoch next = node.end(producer, true).join();
        CompletableFuture<Void> added = node.add(next);

        // When
        node.lanes.advance(5_000);

        // Then
        assertThat(errorOf(added)).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        node.markers.release();
        assertThat(errorOf(node.add(next))).isEqualTo(Errors.NONE);
    }

    // ---- Another producer ----

    @ParameterizedTest
    @ValueSource(shorts = {0, 1, 2})
    void aNewProducerFencesTheOneBefore(short version) {
        // Given
        node.version = version;
        ProducerAndEpoch old = node.begun();

        // When
        ProducerAndEpoch present = node.init(null).join();

        // Then
        assertThat(node.markers.ends).singleElement().satisfies(end -> {
            assertThat(end.commits()).isFalse();
            assertThat(end.producer().epoch()).isGreaterThan(old.epoch()).isLessThan(present.epoch());
        });
        assertThat(errorOf(node.add(old))).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(errorOf(node.end(old, true))).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(errorOf(node.init(old))).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(errorOf(node.add(present))).isEqualTo(Errors.NONE);
    }

    @Test
    void aProducerGoesOnWithTheEpochWhoseAnswerWasLost() {
        // Given
        ProducerAndEpoch producer = node.init(null).join();
        ProducerAndEpoch lost = node.init(producer).join();

        // When
        ProducerAndEpoch again = node.init(producer).join();

        // Then
        assertThat(again).isEqualTo(lost);
        assertThat(errorOf(node.add(again))).isEqualTo(Errors.NONE);
    }

    // ---- Time ----

    @ParameterizedTest
    @ValueSource(shorts = {0, 1, 2})
    void aTransactionIsAbortedWhenItsTimeIsOver(short version) {
        // Given
        node.version = version;
        ProducerAndEpoch producer = node.begun();
        node.lanes.advance(TIMEOUT_MS - 1);
        assertThat(node.status()).isEqualTo(Status.ONGOING);

        // When
        node.lanes.advance(1);

        // Then
        assertThat(node.status()).isEqualTo(Status.COMPLETE_ABORT);
        assertThat(node.markers.ends)
                .singleElement()
                .satisfies(end -> assertThat(end.producer().epoch()).isGreaterThan(producer.epoch()));
        assertThat(errorOf(node.add(producer))).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void eachTransactionHasItsOwnTime() {
        // Given
        ProducerAndEpoch producer = node.begun();
        node.lanes.advance(TIMEOUT_MS / 2);
        ProducerAndEpoch next = node.end(producer, true).join();
        node.add(next).join();

        // When
        node.lanes.advance(TIMEOUT_MS - 1);
        Status before = node.status();
        node.lanes.advance(1);

        // Then
        assertThat(before).isEqualTo(Status.ONGOING);
        assertThat(node.status()).isEqualTo(Status.COMPLETE_ABORT);
    }

    @Test
    void anOuterTransactionHasAllTime() {
        // Given
        TransactionNode twoPhase = new TransactionNode(node.log, Map.of("transaction.two.phase.commit.enable", "true"));
        ProducerAndEpoch producer = twoPhase.transactions
                .init(TransactionNode.ID, new Terms(0, true, false), null)
                .join();
        twoPhase.add(producer).join();

        // When
        twoPhase.lanes.advance(100L * 24 * 3_600_000);

        // Then
        assertThat(twoPhase.status()).isEqualTo(Status.ONGOING);
        assertThat(errorOf(twoPhase.end(producer, true))).isEqualTo(Errors.NONE);
    }

    @Test
    void termsThatCanNotBeAreRefused() {
        assertThat(errorOf(init(new Terms(0, false, false)))).isEqualTo(Errors.INVALID_TRANSACTION_TIMEOUT);
        assertThat(errorOf(init(new Terms(900_001, false, false)))).isEqualTo(Errors.INVALID_TRANSACTION_TIMEOUT);
        assertThat(errorOf(init(new Terms(900_000, false, false)))).isEqualTo(Errors.NONE);
        assertThat(errorOf(init(new Terms(1, true, false)))).isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertThat(errorOf(init(new Terms(1, false, true)))).isEqualTo(Errors.UNSUPPORTED_VERSION);
    }

    private CompletableFuture<ProducerAndEpoch> init(Terms terms) {
        return node.transactions.init(TransactionNode.ID, terms, null);
    }
}
