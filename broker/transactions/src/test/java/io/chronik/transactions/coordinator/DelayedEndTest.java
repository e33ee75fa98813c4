package io.chronik.transactions.coordinator;

import static io.chronik.transactions.coordinator.TransactionNode.ID;
import static io.chronik.transactions.coordinator.TransactionNode.WRITTEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.transactions.coordinator.Transaction.Status;
import org.junit.jupiter.api.Test;

/// An EndTxn of a classic producer that arrives after the producer has repeated it on a newer connection.
class DelayedEndTest {
    private static final long OLD = 1;
    private static final long NEW = 2;

    private final TransactionNode node = new TransactionNode();
    private final Transactions transactions = node.transactions;
    private final ProducerAndEpoch producer = node.init(null).join();

    @Test
    void itDoesNotEndTheNextTransaction() {
        // Given
        transactions.addClassic(ID, producer, WRITTEN, OLD).join();
        transactions.endClassic(ID, producer, true, NEW).join();
        transactions.addClassic(ID, producer, WRITTEN, NEW).join();

        // When
        assertThatThrownBy(transactions.endClassic(ID, producer, true, OLD)::join)
                .hasCauseInstanceOf(AbandonedConnectionException.class);

        // Then
        assertThat(node.status()).isEqualTo(Status.ONGOING);
        transactions.endClassic(ID, producer, false, NEW + 1).join();
        assertThat(node.status()).isEqualTo(Status.COMPLETE_ABORT);
    }

    @Test
    void theNextProducerMayUseAnOlderConnection() {
        // Given
        transactions.addClassic(ID, producer, WRITTEN, NEW).join();
        ProducerAndEpoch next = node.init(null).join();
        transactions.addClassic(ID, next, WRITTEN, OLD).join();

        // When the fenced one goes on
        assertThat(transactions.addClassic(ID, producer, WRITTEN, NEW)).isCompletedExceptionally();
        transactions.endClassic(ID, next, true, OLD).join();

        // Then
        assertThat(node.status()).isEqualTo(Status.COMPLETE_COMMIT);
    }
}
