package io.chronik.replication;

import io.chronik.base.Lane;
import org.apache.kafka.common.TopicIdPartition;

/// A replica on this node, for code that reads it and never changes it. Two are equal only if they are the same
/// replica, and it has not been closed and opened again in between.
public sealed interface ReadOnlyReplica permits Partition {
    /// Any thread.
    TopicIdPartition id();

    /// Any thread.
    Lane lane();

    /// The latest published state. Any thread.
    PartitionView view();

    /// Calls `listener` once with the current state, and then after every change. Call it on the lane.
    void addListener(HighWatermarkListener listener);

    /// Call it on the lane.
    void removeListener(HighWatermarkListener listener);

    /// Runs `subscriber` on the lane for every change that a consumer can see, before any append is acknowledged
    /// because of it. It must not block or change the partition. Any thread: a caller that reads [#view()]
    /// afterwards misses no change.
    void subscribe(Runnable subscriber);

    /// Any thread. A notification that has begun may still reach `subscriber`.
    void unsubscribe(Runnable subscriber);
}
