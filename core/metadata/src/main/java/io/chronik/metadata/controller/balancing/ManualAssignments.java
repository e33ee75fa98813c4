package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.controller.partitions.Reassignments;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Recognizes the partitions that an operator has reassigned since a rebalance began, which it then leaves alone.
/// Changes by a drain or by the growth of internal topics are not the operator's choice.
final class ManualAssignments {
    private final ClusterImage atStart;
    private final Map<PartitionKey, List<Integer>> byBalancer = new HashMap<>();

    ManualAssignments(ClusterImage atStart) {
        this.atStart = atStart;
        atStart.balancing().rebalance().moves().forEach(move -> byBalancer.put(move.key(), move.to()));
    }

    void onAssigned(Map<PartitionKey, List<Integer>> assigned) {
        byBalancer.putAll(assigned);
    }

    boolean contains(PartitionKey key, ClusterImage image) {
        List<Integer> expected = Optional.ofNullable(byBalancer.get(key))
                .or(() -> key.in(atStart).map(Reassignments::target))
                .orElse(null);
        if (expected == null
                || expected.equals(Reassignments.target(key.in(image).orElseThrow()))) return false;
        boolean drained = expected.stream()
                .anyMatch(node -> image.node(node).map(NodeImage::draining).orElse(true));
        return !drained
                && !InternalTopics.contains(
                        image.topic(key.topicId()).orElseThrow().name());
    }
}
