package io.chronik.metadata.controller;

import io.chronik.metadata.ClusterImage;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// The nodes that belong to the cluster, whether they run or not. Whatever outlasts a restart is derived from them,
/// such as a replication factor. A node is a member until it is removed, also while it is fenced or draining.
///
/// @param awaited the voters of a new cluster that have not registered yet
public record Members(ClusterImage image, SortedSet<Integer> awaited) {
    public Members {
        awaited = Collections.unmodifiableSortedSet(new TreeSet<>(awaited));
    }

    /// The members are only the registered nodes.
    public static Members of(ClusterImage image) {
        return of(image, Set.of());
    }

    /// The registered nodes and `others`.
    public static Members of(ClusterImage image, Set<Integer> others) {
        SortedSet<Integer> awaited = new TreeSet<>(others);
        awaited.removeAll(image.nodes().keySet());
        return new Members(image, awaited);
    }

    public int count() {
        return image.nodes().size() + awaited.size();
    }

    public boolean contains(int nodeId) {
        return image.nodes().containsKey(nodeId) || awaited.contains(nodeId);
    }

    /// `wanted`, or as many as this cluster can have.
    public int replicasUpTo(int wanted) {
        return Math.clamp(count(), 1, Math.max(1, wanted));
    }
}
