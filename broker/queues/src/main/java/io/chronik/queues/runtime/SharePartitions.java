package io.chronik.queues.runtime;

import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.source.ImageListener;
import io.chronik.partitions.coordinator.Results;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.server.share.SharePartitionKey;

/// The share partitions of a node. Groups are spread over a few lanes by their names. Thread-safe.
public final class SharePartitions implements ImageListener, AutoCloseable {
    private static final int SHARDS = 16;
    private static final ApiError RESET =
            new ApiError(Errors.NOT_LEADER_OR_FOLLOWER, "The offsets of the share partition have been reset.");

    private final List<ShareShard> shards;

    private SharePartitions(RuntimeContext context) {
        this.shards = IntStream.range(0, SHARDS)
                .mapToObj(index -> new ShareShard(context, context.lanes().apply("share groups " + index)))
                .toList();
    }

    /// The caller adds the result as a metadata listener.
    public static SharePartitions start(RuntimeContext context) {
        SharePartitions partitions = new SharePartitions(context);
        context.store().onReset(partitions::onReset);
        return partitions;
    }

    public ShareShard shardOf(String groupId) {
        return shards.get(Math.floorMod(groupId.hashCode(), SHARDS));
    }

    /// Loads the share partition if needed, and makes it look for delayed records. The future completes on its lane,
    /// so what depends on it must not block. It fails with an `ApiException`, such as NOT_LEADER_OR_FOLLOWER, or
    /// UNKNOWN_SERVER_ERROR if the group has no state for the partition.
    public CompletableFuture<PartitionStatus> status(String groupId, PartitionId id) {
        CompletableFuture<PartitionStatus> result = new CompletableFuture<>();
        ShareShard shard = shardOf(groupId);
        shard.lane().execute(() -> {
            switch (shard.open(groupId, id)) {
                case ShareShard.Opened.Leading(SharePartitionLeader leader) -> leader.status(result);
                case ShareShard.Opened.Rejected(ApiError error) -> result.completeExceptionally(error.exception());
            }
        });
        return result;
    }

    /// The status of each share partition that is loaded. Asking does not keep one from being unloaded.
    public CompletableFuture<List<PartitionStatus>> loaded() {
        List<CompletableFuture<List<PartitionStatus>>> parts = shards.stream()
                .map(shard -> CompletableFuture.supplyAsync(shard::statuses, shard.lane()::execute))
                .toList();
        return Results.ofAll(parts)
                .thenApply(all -> all.stream().flatMap(List::stream).toList());
    }

    /// A share partition notices changed settings at its next event. This causes one, for the fetches that wait.
    @Override
    public void onImage(ImageDelta delta) {
        Set<ConfigResource> changed = delta.configs();
        if (changed.stream().noneMatch(resource -> resource.type() == ConfigResource.Type.GROUP)) return;
        Predicate<String> isChanged =
                groupId -> changed.contains(new ConfigResource(ConfigResource.Type.GROUP, groupId));
        for (ShareShard shard : shards)
            shard.lane().execute(() -> shard.leaders(isChanged).forEach(SharePartitionLeader::onChange));
    }

    private void onReset(SharePartitionKey key) {
        ShareShard shard = shardOf(key.groupId());
        shard.lane().execute(() -> {
            SharePartitionLeader leader = shard.find(key.groupId(), new PartitionId(key.topicId(), key.partition()));
            if (leader != null) leader.close(RESET);
        });
    }

    @Override
    public void close() {
        shards.forEach(shard -> shard.lane().execute(shard::close));
    }
}
