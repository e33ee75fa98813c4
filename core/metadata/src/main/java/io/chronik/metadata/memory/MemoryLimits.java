package io.chronik.metadata.memory;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.metadata.ClusterImage;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.apache.kafka.common.config.ConfigResource;

/// Derives the memory limits from the nodes' heaps and the settings, as node `nodeId` sees them.
///
/// @param heapBytes the largest size of this node's heap
/// @param properties what this node was started with
/// @param onRejected receives the message of each rejection
public record MemoryLimits(
        int nodeId, long heapBytes, Map<String, String> properties, BiConsumer<MemoryKind, String> onRejected) {
    /// Each node of a cluster reports its heap as this dynamic config of its own. It is not a setting, and no request
    /// lists it. A config is used because every release can store one.
    public static final String NODE_HEAP = "chronik.node.heap.bytes";

    public static final MemoryLimits NONE = new MemoryLimits(-1, Long.MAX_VALUE / 4, Map.of(), (_, _) -> {});

    /// The same limits for a dry run, whose rejections are neither counted nor logged.
    public MemoryLimits unreported() {
        return new MemoryLimits(nodeId, heapBytes, properties, (_, _) -> {});
    }

    /// Fenced nodes count too, because they come back. Nodes of a release that reports no heap do not.
    public MemoryLimit of(MemoryKind kind, ClusterImage image) {
        int smallest = nodeId;
        long smallestBytes = heapBytes;
        for (int node : new TreeSet<>(image.nodes().keySet())) {
            long reported =
                    node == nodeId ? heapBytes : reportedHeap(image, node).orElse(Long.MAX_VALUE);
            if (reported < smallestBytes) {
                smallest = node;
                smallestBytes = reported;
            }
        }
        return new MemoryLimit(kind, percent(kind, image), smallestBytes, smallest, 1);
    }

    public static OptionalLong reportedHeap(ClusterImage image, int node) {
        String reported = image.configOf(resource(node)).get(NODE_HEAP);
        return reported != null && isHeap(reported) ? OptionalLong.of(Long.parseLong(reported)) : OptionalLong.empty();
    }

    /// Whether `value` is valid for [#NODE_HEAP].
    public static boolean isHeap(String value) {
        return value.matches("[1-9][0-9]{6,17}");
    }

    private double percent(MemoryKind kind, ClusterImage image) {
        for (Map<String, String> layer :
                List.of(image.configOf(resource(nodeId)), image.configOf(ClusterImage.ALL_NODES), properties)) {
            String value = layer.get(kind.setting());
            if (value != null) return Double.parseDouble(value);
        }
        return kind.defaultPercent();
    }

    private static ConfigResource resource(int node) {
        return new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(node));
    }
}
