package io.chronik.server.partitions;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;

/// Reports lost replicas of this node to the controller. Any thread.
@FunctionalInterface
public interface LossReport {
    /// Completes when the controller has removed the replicas from their ISRs. Fails if that is uncertain.
    CompletableFuture<Void> lost(Collection<TopicIdPartition> replicas);
}
