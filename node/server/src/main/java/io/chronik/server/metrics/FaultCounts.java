package io.chronik.server.metrics;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.protocol.health.ClusterFault;
import io.chronik.protocol.health.IsrState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/// The faults in one image of the metadata, counted in one pass over its partitions. Pure.
final class FaultCounts {
    /// `byNode` has the nodes that cause the fault. Several can cause that of one partition.
    record Count(int total, Map<Integer, Integer> byNode) {}

    private final ClusterImage image;
    private final boolean hasController;
    private final List<Integer> failingVoters;
    private final Map<Integer, Integer> missingByNode = new TreeMap<>();
    private int offline;
    private int underMinIsr;
    private int underReplicated;

    /// `minInSync` is called once for each under-replicated topic.
    FaultCounts(
            ClusterImage image, ToIntFunction<String> minInSync, boolean hasController, List<Integer> failingVoters) {
        this.image = image;
        this.hasController = hasController;
        this.failingVoters = failingVoters;
        for (TopicImage topic : image.topicsById().values()) add(topic, minInSync);
    }

    private void add(TopicImage topic, ToIntFunction<String> minInSync) {
        int required = 0;
        for (PartitionImage partition : topic.partitions()) {
            if (!partition.hasLeader()) offline++;
            IsrState state = new IsrState(partition.replicas(), partition.adding(), partition.isr());
            List<Integer> missing = state.missing();
            if (missing.isEmpty()) continue;
            underReplicated++;
            missing.forEach(node -> missingByNode.merge(node, 1, Integer::sum));
            if (required == 0) required = minInSync.applyAsInt(topic.name());
            if (state.isBelow(required)) underMinIsr++;
        }
    }

    Count of(ClusterFault fault) {
        return switch (fault) {
            case NO_ACTIVE_NODE -> new Count(nodes(node -> !node.fenced()).total == 0 ? 1 : 0, Map.of());
            case NO_CONTROLLER -> new Count(hasController ? 0 : 1, Map.of());
            case OFFLINE -> new Count(offline, Map.of());
            case UNDER_MIN_ISR -> new Count(underMinIsr, Map.of());
            case FENCED -> nodes(NodeImage::fenced);
            case UNDER_REPLICATED -> new Count(underReplicated, missingByNode);
            case CANNOT_VOTE -> nodes(node -> !node.fenced() && failingVoters.contains(node.id()));
        };
    }

    private Count nodes(Predicate<NodeImage> condition) {
        Map<Integer, Integer> found =
                image.nodes().values().stream().filter(condition).collect(Collectors.toMap(NodeImage::id, _ -> 1));
        return new Count(found.size(), found);
    }
}
