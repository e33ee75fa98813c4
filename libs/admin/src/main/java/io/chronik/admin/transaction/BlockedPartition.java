package io.chronik.admin.transaction;

import io.chronik.admin.transaction.PartitionTransaction.Writer;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// One partition of an open transaction. `startOffset` is the transaction's first record there, or null if it
/// blocks no consumer. `blockedRecords` counts from that offset to the high watermark.
public record BlockedPartition(
        String topic, int partition, @Nullable Long startOffset, long blockedRecords) {
    static BlockedPartition of(PartitionTransactions writes, PartitionTransaction write) {
        return new BlockedPartition(
                write.partition().topic(), write.partition().partition(), write.startOffset(), writes.blockedBy(write));
    }

    /// All partitions of one transaction, sorted by topic and partition.
    public static List<BlockedPartition> of(PartitionTransactions writes, TransactionDescription transaction) {
        return transaction.topicPartitions().stream()
                .map(partition -> of(writes, new Writer(transaction.producerId(), partition)))
                .sorted(Comparator.comparing(BlockedPartition::topic).thenComparingInt(BlockedPartition::partition))
                .toList();
    }

    private static BlockedPartition of(PartitionTransactions writes, Writer writer) {
        PartitionTransaction written = writes.writes().get(writer);
        TopicPartition partition = writer.partition();
        return written == null
                ? new BlockedPartition(partition.topic(), partition.partition(), null, 0)
                : of(writes, written);
    }

    public static long blocked(List<BlockedPartition> parts) {
        return parts.stream().mapToLong(BlockedPartition::blockedRecords).sum();
    }

    @Override
    public String toString() {
        return startOffset == null
                ? topic + ":" + partition
                : new TransactionStart(topic, partition, startOffset).toString();
    }
}
