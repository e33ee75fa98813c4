package org.apache.kafka.coordinator.share;

import org.apache.kafka.server.share.SharePartitionKey;
import org.jspecify.annotations.Nullable;

/// Reads the state in Kafka's share coordinator shard, whose accessor is of this package.
public final class ShardStates {
    private ShardStates() {}

    /// The latest state, committed or not. Call it within an operation on the shard only.
    public static @Nullable ShareGroupOffset of(ShareCoordinatorShard shard, SharePartitionKey key) {
        return shard.getShareStateMapValue(key);
    }
}
