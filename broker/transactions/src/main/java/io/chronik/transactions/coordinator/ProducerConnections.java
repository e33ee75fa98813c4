package io.chronik.transactions.coordinator;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The newest connection of each classic producer (`docs/design/coordinators.md`). Such a producer keeps its epoch,
/// so only the connection tells a delayed EndTxn from the end of its next transaction. Owned by a
/// [TransactionShard], and not replicated.
final class ProducerConnections {
    /// A request with the connection that it came by. A connection that was accepted later has a higher id.
    record Sent<T>(TransactionRequest<T> request, long connectionId) implements TransactionRequest<T> {
        @Override
        public TransactionDecision<T> decide(@Nullable Transaction known, long freshProducerId, long nowMs) {
            return request.decide(known, freshProducerId, nowMs);
        }
    }

    private record Newest(ProducerAndEpoch producer, long connectionId) {}

    private final Map<String, Newest> byId = new HashMap<>();

    /// `sent` is a valid request of the current producer of `id`, whose state is `known`.
    ///
    /// @throws AbandonedConnectionException if it would end a transaction, although the producer has moved on
    void check(String id, Transaction known, Sent<?> sent) {
        ProducerAndEpoch producer = ProducerAndEpoch.of(known);
        Newest newest = byId.get(id);
        if (newest == null || !newest.producer.equals(producer) || newest.connectionId < sent.connectionId) {
            byId.put(id, new Newest(producer, sent.connectionId));
        } else if (newest.connectionId > sent.connectionId
                && sent.request instanceof EndTransaction
                && known.status() == Transaction.Status.ONGOING) {
            throw new AbandonedConnectionException();
        }
    }

    void forget(String id) {
        byId.remove(id);
    }
}
