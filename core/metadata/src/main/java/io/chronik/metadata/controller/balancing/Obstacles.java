package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.BalancingImage;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.partitions.DrainPlan;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Why the balancer waits. Each reason is a clause that says what to do, unless it passes by itself.
public final class Obstacles {
    private Obstacles() {}

    /// Why the current work makes no progress. Empty if it does, or there is none.
    public static Optional<String> ofCurrentWork(ClusterImage image) {
        BalancingImage balancing = image.balancing();
        if (!balancing.isActive()) return Optional.empty();
        if (balancing.rebalance().moves().isEmpty()) {
            return toEqualizing(image).or(() -> tooFewNodes(image)).or(() -> laggingReplica(image));
        }
        return inactiveNode(image);
    }

    /// Counts say little while a node is away or something else is moving replicas.
    static Optional<String> toEqualizing(ClusterImage image) {
        return inactiveNode(image).or(() -> drain(image)).or(() -> otherReassignments(image));
    }

    public static Optional<String> inactiveNode(ClusterImage image) {
        return image.nodes().values().stream()
                .filter(node -> !node.mayLead())
                .min(Comparator.comparingInt(NodeImage::id))
                .map(node -> "node " + node.id() + " is not active; "
                        + (node.fenced()
                                ? "start it, or if it is lost, run `chronik node decommission " + node.id() + "`"
                                : "it is stopping, or has handed over its partitions and needs a repair"));
    }

    private static Optional<String> drain(ClusterImage image) {
        return DrainPlan.next(image, 1).isEmpty() ? Optional.empty() : Optional.of("a node is being drained");
    }

    private static Optional<String> otherReassignments(ClusterImage image) {
        Set<PartitionKey> own = new HashSet<>();
        image.balancing().rebalance().moves().forEach(move -> own.add(move.key()));
        for (TopicImage topic : image.topicsById().values()) {
            int index = 0;
            for (PartitionImage state : topic.partitions()) {
                if (state.moving() && !own.contains(new PartitionKey(topic.id(), index))) {
                    return Optional.of("another reassignment is in progress (" + topic.name() + "-" + index + ")");
                }
                index++;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> laggingReplica(ClusterImage image) {
        return image.topicsById().values().stream()
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(state -> !state.isr().containsAll(state.replicas())))
                .map(TopicImage::name)
                .min(Comparator.naturalOrder())
                .map(topic -> "topic " + topic + " has a replica that is not in sync");
    }

    private static Optional<String> tooFewNodes(ClusterImage image) {
        int takers = takers(image).size();
        return image.balancing().replicationFactors().values().stream()
                .filter(factor -> factor > takers)
                .max(Comparator.naturalOrder())
                .map(factor -> "only " + takers + " nodes take replicas, and a topic is to get " + factor
                        + "; add a node, or run `chronik cluster rebalance --cancel`");
    }

    static List<Integer> takers(ClusterImage image) {
        return image.nodes().values().stream()
                .filter(NodeImage::takesReplicas)
                .map(NodeImage::id)
                .toList();
    }
}
