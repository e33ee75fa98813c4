package io.chronik.partitions;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;

/// Reports lost replicas of this node to the controller. Any thread.
@FunctionalInterface
public interface LossReport {
    /// Completes when the controller has removed the replicas from their ISRs. Fails if that is uncertain.
    /// The values are the partition epochs by which this node has decided; an outdated report may be ignored.
    CompletableFuture<Void> lost(Map<TopicIdPartition, Integer> replicas);
}
