package io.chronik.transactions.coordinator;

import static io.chronik.transactions.coordinator.TransactionNode.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.coordinators.InMemoryCoordinatorLog;
import io.chronik.transactions.coordinator.Transaction.Status;
import io.chronik.transactions.coordinator.Transactions.Terms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ForgottenIdsTest {
    private static final long HOUR_MS = 3_600_000;
    private static final TransactionFilter ALL = new TransactionFilter(List.of(), List.of(), -1, Optional.empty());

    @Test
    void anIdThatNobodyUsesIsForgotten() {
        // Given
        TransactionNode node = node(Map.of("transactional.id.expiration.ms", "7200000"));
        ProducerAndEpoch producer = node.begun();
        ProducerAndEpoch next = node.end(producer, true).join();

        // When
        node.lanes.advance(2 * HOUR_MS);
        boolean isKnown = node.known() != null;
        node.lanes.advance(HOUR_MS);

        // Then
        assertThat(isKnown).isTrue();
        assertThat(node.known()).isNull();
        assertThat(errorOf(node.add(next))).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        node.move();
        assertThat(node.known()).isNull();
        assertThat(node.init(next).join().producerId()).isNotEqualTo(next.producerId());
    }

    @Test
    void anOpenTransactionIsNotForgotten() {
        // Given
        TransactionNode node =
                node(Map.of("transactional.id.expiration.ms", "1", "transaction.two.phase.commit.enable", "true"));
        ProducerAndEpoch producer = node.transactions
                .init(TransactionNode.ID, new Terms(0, true, false), null)
                .join();
        node.add(producer).join();

        // When
        node.lanes.advance(3 * HOUR_MS);

        // Then
        assertThat(node.status()).isEqualTo(Status.ONGOING);
    }

    /// More than one batch can hold.
    @Test
    void manyLongIdsAreForgottenTogether() {
        // Given
        TransactionNode node = node(Map.of("transactional.id.expiration.ms", "1"));
        for (int i = 0; i < 1_500; i++) {
            node.transactions
                    .init("x".repeat(2_000) + i, new Terms(1_000, false, false), null)
                    .join();
        }

        // When
        node.lanes.advance(HOUR_MS + 1_000);

        // Then
        assertThat(node.transactions.all(ALL).join()).isEmpty();
    }

    private static TransactionNode node(Map<String, String> properties) {
        return new TransactionNode(new InMemoryCoordinatorLog(), properties);
    }
}
