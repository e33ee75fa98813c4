package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/// Chooses the nodes that gain or lose a replica, so that partitions span as many racks as possible and the nodes'
/// replica counts stay close. Each choice takes the earlier ones into account.
public final class ReplicaTargets {
    private final ClusterImage image;
    private final Racks racks;
    private final Map<Integer, Long> loads = new HashMap<>();

    public ReplicaTargets(ClusterImage image) {
        this.image = image;
        this.racks = new Racks(image);
    }

    /// A node that takes replicas and is none of `excluded`; `kept` are the replicas that stay.
    Optional<Integer> next(List<Integer> kept, Collection<Integer> excluded) {
        return nextWithRoom(kept, excluded, _ -> true);
    }

    /// Like [#next], but only a node that has room. Only a rack of its own counts more than that a node `hasRoom`.
    Optional<Integer> nextWithRoom(List<Integer> kept, Collection<Integer> excluded, IntPredicate hasRoom) {
        return next(kept, excluded, NodeImage::takesReplicas, hasRoom);
    }

    /// For a choice that cannot wait: a node that is down, if no other is left.
    Optional<Integer> nextEvenIfDown(List<Integer> kept) {
        return next(kept, kept).or(() -> next(kept, kept, node -> !node.draining(), _ -> true));
    }

    private Optional<Integer> next(
            List<Integer> kept, Collection<Integer> excluded, Predicate<NodeImage> eligible, IntPredicate hasRoom) {
        Optional<Integer> target = image.nodes().values().stream()
                .filter(eligible)
                .map(NodeImage::id)
                .filter(node -> !excluded.contains(node))
                .min(Comparator.<Integer, Boolean>comparing(node -> racks.isShared(kept, node))
                        .thenComparing(node -> !hasRoom.test(node))
                        .thenComparingLong(this::load)
                        .thenComparingInt(node -> node));
        target.ifPresent(node -> loads.put(node, load(node) + 1));
        return target;
    }

    /// The replica that the partition can best do without. One that is not in sync goes first, and the leader last.
    int surplus(List<Integer> replicas, PartitionImage state) {
        int surplus = Collections.max(
                replicas,
                Comparator.<Integer, Boolean>comparing(node -> !state.isr().contains(node))
                        .thenComparing(node -> racks.isShared(replicas, node))
                        .thenComparing(node -> node != state.leader())
                        .thenComparingLong(this::load));
        loads.put(surplus, load(surplus) - 1);
        return surplus;
    }

    private long load(int node) {
        return loads.computeIfAbsent(node, image.replicas()::replicasOn);
    }
}
