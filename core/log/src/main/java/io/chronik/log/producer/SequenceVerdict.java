package io.chronik.log.producer;

import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.producer.ProducerEntry.Batch;
import org.apache.kafka.common.protocol.Errors;

/// What a [SequenceCheck] decides about a client's batch.
sealed interface SequenceVerdict {
    record Append() implements SequenceVerdict {}

    /// The batch is a retry of `original`, which is in the log.
    record Duplicate(Batch original) implements SequenceVerdict {}

    record OutOfOrder(int expectedSequence) implements SequenceVerdict {}

    record Fenced(short currentEpoch) implements SequenceVerdict {}

    /// The producer gets an error that every client retries, and its later batches must not overtake this one.
    enum RetryLater implements SequenceVerdict {
        BEHIND_REJECTED("an earlier batch was rejected, and must be retried first"),
        MAY_BE_BEHIND_REJECTED("an earlier batch may have been rejected, and must be retried first"),
        UNKNOWN_PREDECESSOR("the partition lacks the batch before it; it accepts a retry"),
        MAY_BE_EVICTED("the node lacked the memory to tell whether this is a retry"
                + " (chronik.memory.producers.percent); it accepts such old timestamps again within 5 minutes"),
        AWAITS_SKIPPED("an unacknowledged batch was damaged and skipped; let it time out, or restart the producer"),
        MAY_REPEAT_RECORDS("a batch of its last epoch was damaged and skipped, and this one may repeat the records"
                + " after that batch; if this error lasts, restart the producer");

        final String reason;

        RetryLater(String reason) {
            this.reason = reason;
        }
    }

    /// The batch does not fit the state of its producer's transaction.
    enum WrongTransaction implements SequenceVerdict {
        NOT_TRANSACTIONAL(Errors.INVALID_TXN_STATE, "it writes outside of its open transaction"),
        NOT_VERIFIED(Errors.INVALID_TXN_STATE, "it has no open transaction in this partition"),
        /// The next marker would end both transactions, and could commit what was aborted.
        EARLIER_IS_OPEN(
                Errors.NOT_ENOUGH_REPLICAS,
                "its earlier transaction is still open in this partition; if that lasts,"
                        + " abort it with `chronik transactions abort --hanging`"),
        /// After an abort, librdkafka uses the sequence numbers of its unacknowledged batches again, for other
        /// records.
        REUSED_SEQUENCE(
                Errors.UNKNOWN_PRODUCER_ID,
                "a batch of a transaction that has ended had that sequence; abort this transaction and repeat it");

        private final Errors error;
        private final String reason;

        WrongTransaction(Errors error, String reason) {
            this.error = error;
            this.reason = reason;
        }

        Rejected rejectionOf(SentBatch sent) {
            return sent.rejected(error, reason);
        }
    }
}
