package io.chronik.protocol.health;

import java.util.List;
import java.util.stream.Stream;

/// The replicas of one partition. Those that a reassignment is still `adding` are not expected in the ISR.
public record IsrState(List<Integer> replicas, List<Integer> adding, List<Integer> isr) {
    /// The partition is under-replicated unless this is empty.
    public List<Integer> missing() {
        if (isr.size() == replicas.size()) return List.of();
        return expected().filter(node -> !isr.contains(node)).toList();
    }

    /// `min.insync.replicas` is capped at the replication factor.
    public boolean isBelow(int minInSync) {
        return isr.size() < Math.min(minInSync, expected().count());
    }

    private Stream<Integer> expected() {
        return replicas.stream().filter(node -> !adding.contains(node));
    }
}
