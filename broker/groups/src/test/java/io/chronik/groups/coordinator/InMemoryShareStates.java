package io.chronik.groups.coordinator;

import io.chronik.groups.sharestate.SharePersister;
import io.chronik.groups.sharestate.SharePorts;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.util.PartitionMetadataClient;

/// A share coordinator without a log, and partitions that all end at [#END_OFFSET]. Any thread.
public final class InMemoryShareStates implements ShareStateAdmin {
    public static final long END_OFFSET = 100;

    public final Map<SharePartitionKey, Long> startOffsets = new ConcurrentHashMap<>();
    /// A creation takes effect when this completes, and fails with it.
    public volatile CompletableFuture<Void> available = CompletableFuture.completedFuture(null);

    public volatile CompletableFuture<Map<SharePartitionKey, Long>> redriven =
            CompletableFuture.completedFuture(Map.of());

    public SharePorts ports() {
        return new SharePorts(new SharePersister(() -> this), new PartitionMetadataClient() {
            @Override
            public Map<TopicPartition, CompletableFuture<OffsetResponse>> listLatestOffsets(
                    Set<TopicPartition> partitions) {
                var end = CompletableFuture.completedFuture(new OffsetResponse(END_OFFSET, Errors.NONE));
                return partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> end));
            }

            @Override
            public void close() {}
        });
    }

    @Override
    public CompletableFuture<Map<SharePartitionKey, Long>> redrivenCounts(String groupId) {
        return redriven;
    }

    @Override
    public CompletableFuture<Summary> summary(SharePartitionKey key) {
        return CompletableFuture.completedFuture(new Summary(1, 0, startOffsets.getOrDefault(key, -1L), 0));
    }

    @Override
    public CompletableFuture<Void> create(SharePartitionKey key, int groupEpoch, long startOffset) {
        return available.thenRun(() -> startOffsets.putIfAbsent(key, startOffset));
    }

    @Override
    public CompletableFuture<Void> reset(SharePartitionKey key, int groupEpoch, long startOffset) {
        return available.thenRun(() -> startOffsets.put(key, startOffset));
    }

    @Override
    public CompletableFuture<Void> delete(SharePartitionKey key) {
        return available.thenRun(() -> startOffsets.remove(key));
    }
}
