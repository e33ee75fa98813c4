package io.chronik.coordinators;

import io.chronik.metadata.ClusterImage;
import java.util.concurrent.CompletableFuture;

/// The state machines of a coordinator, one for each partition of its topic that this node leads. They live as long
/// as the topic; a topic that is created again gets new ones.
///
/// Calls take effect asynchronously, and in order for each partition.
public interface CoordinatorShards {
    /// Reads `partition` into memory, through the loader of their [ShardPorts]. When this throws, it is asked again.
    void load(int partition, int leaderEpoch);

    /// Drops `partition`, in whatever epoch it was loaded. Who waits for it is answered NOT_COORDINATOR.
    void unload(int partition);

    /// The cluster's metadata changed. May block, and never throws.
    void onImage(ClusterImage image);

    /// Completes when all partitions have done what they were told until now.
    CompletableFuture<Void> whenIdle();

    /// Requests that wait are answered NOT_COORDINATOR. Told once.
    void shutdown();
}
