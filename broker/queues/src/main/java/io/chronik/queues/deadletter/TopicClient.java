package io.chronik.queues.deadletter;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// Reads and writes partitions at their leaders, as the node itself. Each call is one attempt, and fails with a
/// Kafka `ApiException`. Thread-safe.
public interface TopicClient {
    /// Reads the first of the ascending `offsets`, and as many of the others as fit into about `maxBytes`.
    CompletionStage<Selection> read(TopicIdPartition partition, List<Long> offsets, int maxBytes);

    CompletionStage<Long> logStartOffset(TopicIdPartition partition);

    /// Appends one batch with acks=all.
    CompletionStage<?> produce(TopicIdPartition partition, MemoryRecords batch);

    /// Creates a dead-letter topic with the cluster's defaults.
    CompletionStage<?> createDeadLetterTopic(String name, Map<String, String> configs);
}
