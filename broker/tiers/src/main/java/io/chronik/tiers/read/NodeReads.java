package io.chronik.tiers.read;

import io.chronik.host.config.DynamicLong;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.TierPart;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicIdPartition;

/// The [RemoteReads] of a running node, with its settings.
public final class NodeReads implements TierPart {
    public static final String CACHE_BYTES = "chronik.storage.cache.bytes";

    private final LongSupplier configuredRate;
    private final RemoteReads reads;
    private volatile long maxBytesPerSecond = Long.MAX_VALUE;
    private boolean hasImage;

    public NodeReads(ClusterContext cluster, Stores stores, Manifests manifests) {
        NodeConfig config = cluster.node().config();
        configuredRate =
                new DynamicLong("remote.log.manager.fetch.max.bytes.per.second", cluster.metadata()::image, config);
        long cacheBytes = config.settings()
                .text(CACHE_BYTES)
                .map(text -> Long.parseLong(text.strip()))
                .orElseGet(() ->
                        ReadSettings.defaultCacheBytes(Runtime.getRuntime().maxMemory()));
        reads = new RemoteReads(
                stores,
                manifests,
                ReadSettings.of(cacheBytes, () -> maxBytesPerSecond),
                cluster.node().lanes().lane("remote read timers"),
                Thread::startVirtualThread);
    }

    /// Adds a problem if the cache, which must be set, leaves too little of the heap.
    public static void check(NodeSettings settings, long heapBytes, List<String> problems) {
        if (settings.longNumber(CACHE_BYTES) <= heapBytes / 2) return;
        problems.add(CACHE_BYTES + " is more than half of the heap of " + heapBytes
                + " bytes. Lower it, or give the node a larger heap (CHRONIK_HEAP_OPTS=-Xmx...)");
    }

    public RemoteReads reads() {
        return reads;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (!hasImage || !delta.configs().isEmpty()) maxBytesPerSecond = configuredRate.getAsLong();
        hasImage = true;
        ClusterImage image = delta.after();
        reads.onLogStarts(partition -> servedFrom(image, partition));
    }

    private static long servedFrom(ClusterImage image, TopicIdPartition partition) {
        RemoteLog log = image.tiers().remoteLog(partition.topicId(), partition.partition());
        return log.mode().isServed() && image.topic(partition.topicId()).isPresent()
                ? log.startOffset()
                : Long.MAX_VALUE;
    }
}
