package io.chronik.tiers.read;

import io.chronik.metadata.ImageDelta;
import io.chronik.server.config.DynamicLong;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.TierPart;
import java.util.function.LongSupplier;

/// The [RemoteReads] of a running node, with its settings.
public final class NodeReads implements TierPart {
    private final LongSupplier configuredRate;
    private final RemoteReads reads;
    private volatile long maxBytesPerSecond = Long.MAX_VALUE;
    private boolean hasImage;

    public NodeReads(ClusterContext cluster, Stores stores, Manifests manifests) {
        NodeConfig config = cluster.node().config();
        configuredRate =
                new DynamicLong("remote.log.manager.fetch.max.bytes.per.second", cluster.metadata()::image, config);
        long cacheBytes = config.settings()
                .text("chronik.storage.cache.bytes")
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

    public RemoteReads reads() {
        return reads;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (!hasImage || !delta.configs().isEmpty()) maxBytesPerSecond = configuredRate.getAsLong();
        hasImage = true;
    }
}
