package io.chronik.partitions.coordinator;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.share.SharePartitionKey;

/// The stored state of share partitions, as the group coordinator administers it. Any thread. A future completes on
/// any thread, and fails with one of Kafka's `ApiException`s.
public interface ShareStateAdmin {
    /// @param startOffset -1 if the partition has no state, or its leader has not resolved the start yet
    /// @param deliveryCompleteCount the finished offsets from `startOffset` on, or -1
    record Summary(int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount) {}

    /// Fails within a few seconds if no coordinator responds.
    CompletableFuture<Summary> summary(SharePartitionKey key);

    /// The dead letters that were returned to a group and are not finished, which no summary counts.
    CompletableFuture<Map<SharePartitionKey, Long>> redrivenCounts(String groupId);

    /// Creates the state unless it exists. With a `startOffset` of -1, the leader applies `share.auto.offset.reset`.
    CompletableFuture<Void> create(SharePartitionKey key, int groupEpoch, long startOffset);

    /// Replaces the state, and makes the partition's leader read it again.
    CompletableFuture<Void> reset(SharePartitionKey key, int groupEpoch, long startOffset);

    /// Removes the state, and makes the partition's leader forget it.
    CompletableFuture<Void> delete(SharePartitionKey key);
}
