package io.chronik.transactions.coordinator;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue.PartitionsSchema;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;

/// The records of `__transaction_state`, in Kafka's published format: the newest one of a transactional id is its
/// state.
final class TransactionRecords {
    private TransactionRecords() {}

    /// `version` is the transaction version of the cluster.
    static CoordinatorRecord of(String transactionalId, Transaction transaction, short version) {
        TransactionLogValue value = new TransactionLogValue()
                .setProducerId(transaction.producerId())
                .setProducerEpoch(transaction.epoch())
                .setTransactionTimeoutMs(transaction.timeoutMs())
                .setTransactionStatus(transaction.status().id())
                .setTransactionLastUpdateTimestampMs(transaction.updatedMs())
                .setTransactionStartTimestampMs(transaction.startMs())
                .setTransactionPartitions(
                        transaction.status() == Transaction.Status.EMPTY ? null : byTopic(transaction.partitions()));
        if (version > 0) {
            value.setPreviousProducerId(transaction.previousProducerId())
                    .setNextProducerId(transaction.nextProducerId())
                    .setClientTransactionVersion(transaction.version());
        }
        return CoordinatorRecord.record(
                key(transactionalId), new ApiMessageAndVersion(value, (short) (version > 0 ? 1 : 0)));
    }

    /// The id is forgotten.
    static CoordinatorRecord tombstone(String transactionalId) {
        return CoordinatorRecord.tombstone(key(transactionalId));
    }

    private static TransactionLogKey key(String transactionalId) {
        return new TransactionLogKey().setTransactionalId(transactionalId);
    }

    private static List<PartitionsSchema> byTopic(Set<TopicPartition> partitions) {
        return partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.mapping(TopicPartition::partition, Collectors.toCollection(TreeSet::new))))
                .entrySet()
                .stream()
                .map(topic ->
                        new PartitionsSchema().setTopic(topic.getKey()).setPartitionIds(List.copyOf(topic.getValue())))
                .toList();
    }

    static String transactionalId(CoordinatorRecord record) {
        return ((TransactionLogKey) record.key()).transactionalId();
    }

    /// Null for a tombstone.
    static @Nullable Transaction transaction(CoordinatorRecord record) {
        ApiMessageAndVersion written = record.value();
        if (written == null) return null;
        TransactionLogValue value = (TransactionLogValue) written.message();
        return new Transaction(
                value.producerId(),
                value.producerEpoch(),
                lastEpoch(value),
                value.previousProducerId(),
                value.nextProducerId(),
                value.transactionTimeoutMs(),
                status(value.transactionStatus()),
                partitions(value),
                value.transactionStartTimestampMs(),
                value.transactionLastUpdateTimestampMs(),
                value.clientTransactionVersion());
    }

    private static Transaction.Status status(byte id) {
        return Arrays.stream(Transaction.Status.values())
                .filter(status -> status.id() == id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("transaction status " + id));
    }

    /// An end that raises the epoch has been asked for with the one before it. Nothing else is written down.
    private static short lastEpoch(TransactionLogValue value) {
        boolean ended = status(value.transactionStatus()).compareTo(Transaction.Status.PREPARE_COMMIT) >= 0;
        if (!ended || value.clientTransactionVersion() < Transaction.RAISING_EPOCHS) {
            return RecordBatch.NO_PRODUCER_EPOCH;
        }
        return value.producerEpoch() > 0 ? (short) (value.producerEpoch() - 1) : Transaction.LAST_EPOCH;
    }

    private static Set<TopicPartition> partitions(TransactionLogValue value) {
        Set<TopicPartition> partitions = new HashSet<>();
        List<PartitionsSchema> topics = value.transactionPartitions();
        if (topics == null) return partitions;
        for (PartitionsSchema topic : topics) {
            for (int partition : topic.partitionIds()) partitions.add(new TopicPartition(topic.topic(), partition));
        }
        return partitions;
    }
}
