package io.chronik.admin.transaction;

import io.chronik.admin.transaction.OpenWrite.Writer;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// One partition of an open transaction. `startOffset` is its first record there, null when readers wait for none;
/// `blockedRecords` counts from that one to the high watermark.
public record Part(String topic, int partition, @Nullable Long startOffset, long blockedRecords) {
    static Part of(OpenWrites writes, OpenWrite write) {
        return new Part(
                write.partition().topic(), write.partition().partition(), write.startOffset(), writes.blockedBy(write));
    }

    /// All of one transaction, by topic and partition.
    public static List<Part> of(OpenWrites writes, TransactionDescription transaction) {
        return transaction.topicPartitions().stream()
                .map(partition -> of(writes, new Writer(transaction.producerId(), partition)))
                .sorted(Comparator.comparing(Part::topic).thenComparingInt(Part::partition))
                .toList();
    }

    private static Part of(OpenWrites writes, Writer writer) {
        OpenWrite written = writes.writes().get(writer);
        TopicPartition partition = writer.partition();
        return written == null ? new Part(partition.topic(), partition.partition(), null, 0) : of(writes, written);
    }

    public static long blocked(List<Part> parts) {
        return parts.stream().mapToLong(Part::blockedRecords).sum();
    }

    @Override
    public String toString() {
        return startOffset == null ? topic + ":" + partition : new Place(topic, partition, startOffset).toString();
    }
}
