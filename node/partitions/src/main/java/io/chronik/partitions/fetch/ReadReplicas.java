package io.chronik.partitions.fetch;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.replication.Assignment;
import io.chronik.replication.PartitionView;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;

/// Chooses the replica that a consumer reads from (KIP-392): the leader, or an ISR member in the consumer's rack.
/// Thread-safe.
///
/// Without `rackAware`, all consumers read from the leader.
public record ReadReplicas(int self, Supplier<ClusterImage> image, boolean rackAware) {
    /// Whether this follower may serve consumers. One that is not in the ISR may be far behind.
    boolean servesAsFollower(PartitionView view) {
        return view.role() == PartitionView.Role.FOLLOWING
                && view.assignment().isr().contains(self);
    }

    /// Whether a consumer in `rack` can be sent to a follower at all.
    boolean considers(String rack) {
        return rackAware && !rack.isEmpty();
    }

    /// The follower that a consumer in `rack` should read from instead of this node, the leader. Empty if the
    /// leader is in that rack or no ISR member is.
    OptionalInt preferred(String rack, PartitionView leader, int partition) {
        if (!considers(rack)) return OptionalInt.empty();
        ClusterImage now = image.get();
        if (isIn(now, self, rack)) return OptionalInt.empty();
        Assignment assignment = leader.assignment();
        List<Integer> near = assignment.isr().stream()
                .filter(replica -> replica != self && isIn(now, replica, rack))
                .sorted()
                .toList();
        if (near.isEmpty()) return OptionalInt.empty();
        // Spread the partitions over the replicas.
        return OptionalInt.of(near.get(partition % near.size()));
    }

    private static boolean isIn(ClusterImage image, int node, String rack) {
        return image.node(node)
                .filter(registered -> !registered.fenced())
                .map(NodeImage::rack)
                .filter(rack::equals)
                .isPresent();
    }
}
