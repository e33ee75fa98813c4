package io.chronik.quorum.startup;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import java.util.Optional;
import java.util.function.Supplier;

/// The readiness that a rolling restart waits for: the node serves clients, and has rejoined the ISRs of its
/// partitions. After that, it stays ready for as long as it serves. Otherwise a few lagging replicas could take all
/// nodes out of their load balancer at once (`docs/design/kubernetes.md`). Thread-safe.
public final class IsrReadiness {
    private final int nodeId;
    private final Readiness readiness;
    private final Supplier<Optional<ClusterImage>> image;
    private boolean hasCaughtUp;

    public IsrReadiness(int nodeId, Readiness readiness, Supplier<Optional<ClusterImage>> image) {
        this.nodeId = nodeId;
        this.readiness = readiness;
        this.image = image;
    }

    public synchronized Optional<String> obstacle() {
        Optional<String> obstacle = readiness.obstacle();
        if (obstacle.isEmpty() && !hasCaughtUp) obstacle = image.get().flatMap(this::behind);
        hasCaughtUp = obstacle.isEmpty();
        return obstacle;
    }

    private Optional<String> behind(ClusterImage cluster) {
        long count = cluster.topicsById().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(this::mustRejoin)
                .count();
        // The probe is public, so it gives a count and no topic's name.
        return count == 0
                ? Optional.empty()
                : Optional.of("catching up: not yet in the ISR of " + count + " of its partitions");
    }

    /// Without a leader there is nothing to catch up with, and a replica that a reassignment adds or removes is not
    /// one that the partition relies on.
    private boolean mustRejoin(PartitionImage partition) {
        return partition.hasLeader()
                && partition.replicas().contains(nodeId)
                && !partition.isr().contains(nodeId)
                && !partition.adding().contains(nodeId)
                && !partition.removing().contains(nodeId);
    }
}
