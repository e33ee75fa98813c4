package io.chronik.transactions.coordinator;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// InitProducerId: starts a new producer for a transactional id. The previous producer is fenced, and its open
/// transaction is aborted.
///
/// @param expected the id and epoch of a producer that recovers from an error. It is fenced if another producer has
///     started since (KIP-360).
/// @param version the cluster's transaction version
record InitProducer(int timeoutMs, @Nullable ProducerAndEpoch expected, short version)
        implements TransactionRequest<ProducerAndEpoch> {
    @Override
    public TransactionDecision<ProducerAndEpoch> decide(@Nullable Transaction known, long freshProducerId, long nowMs) {
        if (known == null) {
            return freshProducerId < 0
                    ? new TransactionDecision.NeedsProducerId<>()
                    : changeTo(Transaction.first(freshProducerId, timeoutMs, nowMs));
        }
        if (known.isEnding()) return new TransactionDecision.Wait<>();
        if (expected != null && !isOf(known, expected)) throw Errors.PRODUCER_FENCED.exception();
        if (known.status() != Transaction.Status.ONGOING) return begin(known, freshProducerId, nowMs);
        // One that was fenced ends nobody's transaction.
        if (expected != null && expected.epoch() != known.epoch()) throw Errors.PRODUCER_FENCED.exception();
        return Abort.first(known, version, freshProducerId, nowMs);
    }

    /// It has the present id, or the last epoch of the one before: then it has not heard of the present one.
    private static boolean isOf(Transaction known, ProducerAndEpoch expected) {
        return expected.producerId() == known.producerId()
                || (expected.producerId() == known.previousProducerId() && Transaction.isExhausted(expected.epoch()));
    }

    private TransactionDecision<ProducerAndEpoch> begin(Transaction known, long freshProducerId, long nowMs) {
        short last = RecordBatch.NO_PRODUCER_EPOCH;
        if (expected != null) {
            // It asks again for what it was given: its answer was lost.
            if (expected.epoch() == known.lastEpoch())
                return new TransactionDecision.Answer<>(ProducerAndEpoch.of(known));
            if (expected.epoch() != known.epoch()) throw Errors.PRODUCER_FENCED.exception();
            last = expected.epoch();
        }
        if (!known.isExhausted()) return changeTo(known.withEpoch(known.epoch() + 1, last, timeoutMs, nowMs));
        return freshProducerId < 0
                ? new TransactionDecision.NeedsProducerId<>()
                : changeTo(known.withProducerId(freshProducerId, last, timeoutMs, nowMs));
    }

    private static TransactionDecision<ProducerAndEpoch> changeTo(Transaction next) {
        return new TransactionDecision.Change<>(next, ProducerAndEpoch.of(next));
    }
}
