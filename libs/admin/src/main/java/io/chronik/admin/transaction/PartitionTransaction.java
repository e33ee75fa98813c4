package io.chronik.admin.transaction;

import java.util.Optional;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;

/// An open transaction as one partition sees it: the producer's records from `startOffset` on are neither committed
/// nor aborted.
record PartitionTransaction(
        Writer writer, short producerEpoch, int coordinatorEpoch, long startOffset, long lastTimestampMs) {
    /// Identifies the transaction, because a producer has at most one open transaction per partition.
    record Writer(long producerId, TopicPartition partition) {}

    /// Empty if `producer` has no open transaction in the partition.
    static Optional<PartitionTransaction> of(TopicPartition partition, ProducerState producer) {
        return producer.currentTransactionStartOffset().isEmpty()
                ? Optional.empty()
                : Optional.of(new PartitionTransaction(
                        new Writer(producer.producerId(), partition),
                        (short) producer.producerEpoch(),
                        // Absent if no coordinator has written a marker for this producer here yet. All brokers
                        // accept 0.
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
