package io.chronik.queues.state;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.share.SharePartitionKey;

/// The jobs that share partitions have besides the records in their state. Any thread.
public interface Redriven {
    /// Takes back the unfinished ones. It must succeed before a state is reset or deleted, or the leader would load
    /// them again with the new state.
    CompletableFuture<?> withdraw(SharePartitionKey key);

    /// The unfinished ones of a group. Fails within a few seconds if they cannot be counted.
    CompletableFuture<Map<SharePartitionKey, Long>> count(String groupId);
}
