package io.chronik.admin.transaction;

import java.util.Optional;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;

/// A transaction as one partition sees it: what its producer has written there since `startOffset` is not decided.
record PartitionTransaction(
        Writer writer, short producerEpoch, int coordinatorEpoch, long startOffset, long lastTimestampMs) {
    /// A producer has one open transaction in a partition at most.
    record Writer(long producerId, TopicPartition partition) {}

    /// Empty when `producer` has none.
    static Optional<PartitionTransaction> of(TopicPartition partition, ProducerState producer) {
        return producer.currentTransactionStartOffset().isEmpty()
                ? Optional.empty()
                : Optional.of(new PartitionTransaction(
                        new Writer(producer.producerId(), partition),
                        (short) producer.producerEpoch(),
                        // None has ended a transaction of this producer there yet; 0 is let in by all.
                        producer.coordinatorEpoch().orElse(0),
                        producer.currentTransactionStartOffset().getAsLong(),
                        producer.lastTimestamp()));
    }

    TopicPartition partition() {
        return writer.partition;
    }

    AbortTransactionSpec abort() {
        return new AbortTransactionSpec(partition(), writer.producerId, producerEpoch, coordinatorEpoch);
    }
}
