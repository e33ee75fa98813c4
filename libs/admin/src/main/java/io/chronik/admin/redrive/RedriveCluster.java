package io.chronik.admin.redrive;

import io.chronik.admin.record.PartitionSource;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/// What a [Redrive] needs from the cluster. Every method blocks, and throws a `Failure`.
public interface RedriveCluster {
    record DeadLetterTopic(String name, Uuid id, int partitionCount) {}

    DeadLetterTopic deadLetterTopic();

    /// Whether the group has order per key, or the user may not see its settings.
    boolean mayOrderKeys(String group);

    long endOffset(int partition);

    PartitionSource.Chunk read(int partition, long offset, int maxBytes);

    /// The log start offset of a source partition. Empty if the partition does not exist.
    OptionalLong startOffset(TopicPartition source);

    RedriveResponse send(RedriveRequest request);
}
