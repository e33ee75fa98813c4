package io.chronik.queues.session;

import io.chronik.base.MemoryPool;
import io.chronik.metadata.ClusterImage;
import io.chronik.queues.runtime.SharePartitions;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// The share sessions of a node. It passes each request to the lane of its group. Thread-safe.
public final class ShareSessions {
    private final SharePartitions partitions;
    private final Semaphore free;
    private final List<SessionShard> shards;

    /// `maxSessions` is `group.share.max.share.sessions`.
    public ShareSessions(SharePartitions partitions, Supplier<ClusterImage> image, int maxSessions, MemoryPool memory) {
        this.partitions = partitions;
        this.free = new Semaphore(maxSessions);
        this.shards = partitions.shards().stream()
                .map(shard -> new SessionShard(shard, image, free, memory))
                .toList();
    }

    public void fetch(ShareCall call, ShareFetchTerms terms) {
        SessionShard shard = shardOf(call);
        shard.execute(() -> shard.fetch(call, terms));
    }

    public void acknowledge(ShareCall call) {
        SessionShard shard = shardOf(call);
        shard.execute(() -> shard.acknowledge(call));
    }

    public int freeCount() {
        return free.availablePermits();
    }

    private SessionShard shardOf(ShareCall call) {
        return shards.get(partitions.shardIndexOf(call.groupId()));
    }
}
