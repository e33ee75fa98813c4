package io.chronik.transactions.coordinator;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Adds `partitions` to a producer's transaction, and starts the transaction if none is open.
record AddPartitions(ProducerAndEpoch producer, Set<TopicPartition> partitions, short version)
        implements TransactionRequest<Boolean> {
    /// The answer tells whether there were partitions to add.
    @Override
    public TransactionDecision<Boolean> decide(@Nullable Transaction known, long freshProducerId, long nowMs) {
        if (known == null) throw Errors.INVALID_PRODUCER_ID_MAPPING.exception();
        // Its next id is known to it already.
        if (known.isEnding() && known.nextProducerId() == producer.producerId())
            return new TransactionDecision.Wait<>();
        check(known, producer);
        if (known.isEnding()) return new TransactionDecision.Wait<>();
        boolean hasAll = known.status() == Transaction.Status.ONGOING
                && known.partitions().containsAll(partitions);
        return hasAll
                ? new TransactionDecision.Answer<>(false)
                : new TransactionDecision.Change<>(known.with(partitions, version, nowMs), true);
    }

    static void check(Transaction known, ProducerAndEpoch producer) {
        if (known.producerId() != producer.producerId()) throw Errors.INVALID_PRODUCER_ID_MAPPING.exception();
        if (known.epoch() != producer.epoch()) throw Errors.PRODUCER_FENCED.exception();
    }
}
