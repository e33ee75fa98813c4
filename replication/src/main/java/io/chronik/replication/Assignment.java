package io.chronik.replication;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A partition's state in the metadata log. `partitionEpoch` increases with every change, and `leaderEpoch` with
/// every new leader or restart of the leader. `isr` is a subset of `replicas`. `uncleanEpoch` is the leader epoch
/// of the last unclean election, or -1 if there was none. `mirror` is null unless a link writes the partition.
public record Assignment(
        List<Integer> replicas, List<Integer> isr, int leader, int leaderEpoch, int partitionEpoch, int uncleanEpoch, @Nullable MirrorRole mirror) {
    public static final int NO_LEADER = -1;

    /// The state before any metadata has arrived.
    public static final Assignment NONE = new Assignment(List.of(), List.of(), NO_LEADER, -1, -1, -1);

    public Assignment {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
    }

    /// Of a partition that is not a mirror.
    public Assignment(
            List<Integer> replicas, List<Integer> isr, int leader, int leaderEpoch, int partitionEpoch, int uncleanEpoch) {
        this(replicas, isr, leader, leaderEpoch, partitionEpoch, uncleanEpoch, null);
    }

    /// The link's name while the partition is a read-only mirror.
    public @Nullable String link() {
        return mirror == null ? null : mirror.link();
    }

    /// Whether the partition is a mirror whose promotion has not begun.
    public boolean copiesFromSource() {
        return mirror != null && !mirror.sealed();
    }

    /// A promotion does not change the partition epoch. It is never undone, so its steps have an order of their own.
    boolean isNewerThan(Assignment other) {
        return partitionEpoch == other.partitionEpoch
                ? promotionStep() > other.promotionStep()
                : partitionEpoch > other.partitionEpoch;
    }

    private int promotionStep() {
        if (mirror == null) return 2;
        return mirror.sealed() ? 1 : 0;
    }
}
