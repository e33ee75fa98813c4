package io.chronik.transactions.coordinator;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// A producer commits or aborts. The answer is what it has to say from then on.
///
/// With `version` 2 each end has an epoch of its own. So a request that comes again, because its answer was lost,
/// can be told from the end of the next transaction; and an abort is taken whether or not anything was written, as
/// the producer need not know that.
record EndTransaction(ProducerAndEpoch producer, boolean commit, short version)
        implements TransactionRequest<ProducerAndEpoch> {
    @Override
    public Decision<ProducerAndEpoch> decide(@Nullable Transaction known, long freshProducerId, long nowMs) {
        if (known == null) throw Errors.INVALID_PRODUCER_ID_MAPPING.exception();
        return version >= Transaction.RAISING_EPOCHS
                ? decideRaising(known, freshProducerId, nowMs)
                : decideClassic(known, nowMs);
    }

    private Decision<ProducerAndEpoch> decideClassic(Transaction known, long nowMs) {
        AddPartitions.check(known, producer);
        if (known.status() == Transaction.Status.ONGOING) {
            return changeTo(known.ending(commit, false, RecordBatch.NO_PRODUCER_ID, version, nowMs));
        }
        return again(known);
    }

    private Decision<ProducerAndEpoch> decideRaising(Transaction known, long freshProducerId, long nowMs) {
        if (isRepeated(known)) return again(known);
        // Its next id is known to it already.
        if (known.isEnding() && known.nextProducerId() == producer.producerId()) return new Decision.Wait<>();
        AddPartitions.check(known, producer);
        if (known.isEnding()) return new Decision.Wait<>();
        if (commit && known.status() != Transaction.Status.ONGOING) throw Errors.INVALID_TXN_STATE.exception();
        if (!known.isExhausted()) {
            return changeTo(known.ending(commit, true, RecordBatch.NO_PRODUCER_ID, version, nowMs));
        }
        return freshProducerId < 0
                ? new Decision.NeedsProducerId<>()
                : changeTo(known.ending(commit, true, freshProducerId, version, nowMs));
    }

    /// Whether the present epoch, or producer id, was made by the end that is asked for.
    private boolean isRepeated(Transaction known) {
        boolean ended = known.isEnding()
                || known.status() == Transaction.Status.COMPLETE_COMMIT
                || known.status() == Transaction.Status.COMPLETE_ABORT;
        // A classic end leaves the epoch as it is: the one before is of a producer that is fenced.
        if (!ended || known.version() < Transaction.RAISING_EPOCHS) return false;
        if (known.producerId() == producer.producerId()) return known.epoch() == producer.epoch() + 1;
        return known.previousProducerId() == producer.producerId()
                && known.epoch() == 0
                && producer.epoch() == Transaction.LAST_EPOCH;
    }

    /// Nothing is open: the same end was asked for before, or this makes no sense.
    private Decision<ProducerAndEpoch> again(Transaction known) {
        if (known.status() == Transaction.Status.EMPTY || known.commits() != commit) {
            throw Errors.INVALID_TXN_STATE.exception();
        }
        return known.isEnding() ? new Decision.Wait<>() : new Decision.Answer<>(ProducerAndEpoch.of(known));
    }

    private static Decision<ProducerAndEpoch> changeTo(Transaction next) {
        return new Decision.Change<>(next, ProducerAndEpoch.of(next.ended(next.updatedMs())));
    }
}
