package io.chronik.partitions.api.cluster;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/// The nodes that are unfenced, or were until a moment ago. One thread reports images; any thread may read.
final class ListedNodes {
    /// Longer than the second after which librdkafka asks for the partitions of a lost broker again.
    static final long LINGER_MS = 2_000;

    private static final long UNFENCED = Long.MAX_VALUE;

    private final LongSupplier nowMs;
    private volatile Map<Integer, Long> listedUntilMs = Map.of();

    ListedNodes(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    void onImage(ClusterImage image) {
        long latestMs = nowMs.getAsLong() + LINGER_MS;
        Map<Integer, Long> next = new HashMap<>();
        for (NodeImage node : image.nodes().values())
            next.put(node.id(), node.fenced() ? Math.min(latestMs, untilMs(node)) : UNFENCED);
        listedUntilMs = next;
    }

    /// `node` may come from a newer image than the last one that was reported.
    boolean contains(NodeImage node) {
        return !node.fenced() || nowMs.getAsLong() < untilMs(node);
    }

    private long untilMs(NodeImage node) {
        return listedUntilMs.getOrDefault(node.id(), Long.MIN_VALUE);
    }
}
