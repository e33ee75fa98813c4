package io.chronik.transactions.coordinator;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// EndTxn: a producer commits or aborts. The result is the producer id and epoch that it must use from then on.
///
/// Invariants:
///
/// - An outcome is final. Once PREPARE_COMMIT or PREPARE_ABORT is written, a request for the opposite outcome of
///   that transaction is rejected with INVALID_TXN_STATE. A commit that its timeout has overtaken is no fault of
///   the producer, and gets PRODUCER_FENCED in every version.
/// - A retry changes nothing. It waits until the markers are written, and gets the same result as the first
///   request.
/// - Only the current producer id and epoch can end a transaction. The one exception is a retry in version 2.
///
/// In transaction version 2 (KIP-890), every end bumps the epoch. That tells a retry, which carries the previous
/// epoch, from the end of the next transaction, and lets partitions reject late records. An abort is accepted even
/// if no transaction is open, because the producer may not know whether its first write arrived. When the epochs
/// run out, the markers still carry the old producer id, and the producer continues with a new id at epoch 0.
///
/// In earlier versions the epoch stays the same, so a retry is recognized only by the state of the transaction.
record EndTransaction(ProducerAndEpoch producer, boolean commit, short version)
        implements TransactionRequest<ProducerAndEpoch> {
    @Override
    public TransactionDecision<ProducerAndEpoch> decide(@Nullable Transaction known, long freshProducerId, long nowMs) {
        if (known == null) throw Errors.INVALID_PRODUCER_ID_MAPPING.exception();
        return version >= Transaction.RAISING_EPOCHS
                ? decideRaising(known, freshProducerId, nowMs)
                : decideClassic(known, nowMs);
    }

    private TransactionDecision<ProducerAndEpoch> decideClassic(Transaction known, long nowMs) {
        AddPartitions.check(known, producer);
        if (known.status() == Transaction.Status.ONGOING) {
            return changeTo(known.ending(commit, false, RecordBatch.NO_PRODUCER_ID, version, nowMs));
        }
        return again(known);
    }

    private TransactionDecision<ProducerAndEpoch> decideRaising(Transaction known, long freshProducerId, long nowMs) {
        if (isRepeated(known)) {
            if (commit && known.wasAbortedAfterTimeout()) throw Errors.PRODUCER_FENCED.exception();
            return again(known);
        }
        // The producer already uses its next id; the switch completes with the markers.
        if (known.isEnding() && known.nextProducerId() == producer.producerId())
            return new TransactionDecision.Wait<>();
        AddPartitions.check(known, producer);
        if (known.isEnding()) return new TransactionDecision.Wait<>();
        if (commit && known.status() != Transaction.Status.ONGOING) throw Errors.INVALID_TXN_STATE.exception();
        if (!known.isExhausted()) {
            return changeTo(known.ending(commit, true, RecordBatch.NO_PRODUCER_ID, version, nowMs));
        }
        return freshProducerId < 0
                ? new TransactionDecision.NeedsProducerId<>()
                : changeTo(known.ending(commit, true, freshProducerId, version, nowMs));
    }

    /// Whether the current epoch or producer id is the result of this very request, which is then a retry.
    private boolean isRepeated(Transaction known) {
        boolean ended = known.isEnding()
                || known.status() == Transaction.Status.COMPLETE_COMMIT
                || known.status() == Transaction.Status.COMPLETE_ABORT;
        // A classic end keeps the epoch, so the previous epoch belongs to a fenced producer.
        if (!ended || known.version() < Transaction.RAISING_EPOCHS) return false;
        if (known.producerId() == producer.producerId()) return known.epoch() == producer.epoch() + 1;
        return known.previousProducerId() == producer.producerId()
                && known.epoch() == 0
                && producer.epoch() == Transaction.LAST_EPOCH;
    }

    /// No transaction is open: the request is either a retry or invalid.
    private TransactionDecision<ProducerAndEpoch> again(Transaction known) {
        if (known.status() == Transaction.Status.EMPTY || known.commits() != commit) {
            throw Errors.INVALID_TXN_STATE.exception();
        }
        return known.isEnding()
                ? new TransactionDecision.Wait<>()
                : new TransactionDecision.Answer<>(ProducerAndEpoch.of(known));
    }

    private static TransactionDecision<ProducerAndEpoch> changeTo(Transaction next) {
        return new TransactionDecision.Change<>(next, ProducerAndEpoch.of(next.ended(next.updatedMs())));
    }
}
