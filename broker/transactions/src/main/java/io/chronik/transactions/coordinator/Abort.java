package io.chronik.transactions.coordinator;

import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// Aborts the transaction that started at `startMs`, because it has timed out. The epoch is bumped, which fences
/// its producer.
record Abort(long startMs, short version) implements TransactionRequest<Boolean> {
    /// The answer tells whether it was still open.
    @Override
    public TransactionDecision<Boolean> decide(@Nullable Transaction known, long freshProducerId, long nowMs) {
        if (known == null || known.status() != Transaction.Status.ONGOING || known.startMs() != startMs) {
            return new TransactionDecision.Answer<>(false);
        }
        return needsProducerId(known, version, freshProducerId)
                ? new TransactionDecision.NeedsProducerId<>()
                : new TransactionDecision.Change<>(aborting(known, version, freshProducerId, nowMs), true);
    }

    /// The decision for a request that can't be answered while `known` is open.
    static <T> TransactionDecision<T> first(Transaction known, short version, long freshProducerId, long nowMs) {
        return needsProducerId(known, version, freshProducerId)
                ? new TransactionDecision.NeedsProducerId<>()
                : new TransactionDecision.EndFirst<>(aborting(known, version, freshProducerId, nowMs));
    }

    private static boolean needsProducerId(Transaction known, short version, long freshProducerId) {
        return version >= Transaction.RAISING_EPOCHS && known.isExhausted() && freshProducerId < 0;
    }

    private static Transaction aborting(Transaction known, short version, long freshProducerId, long nowMs) {
        boolean moves = version >= Transaction.RAISING_EPOCHS && known.isExhausted();
        return known.ending(false, true, moves ? freshProducerId : RecordBatch.NO_PRODUCER_ID, version, nowMs);
    }
}
