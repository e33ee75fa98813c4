package io.chronik.replication;

import java.util.List;

/// A partition's state in the metadata log. `partitionEpoch` increases with every change, and `leaderEpoch` with
/// every new leader or restart of the leader. `isr` is a subset of `replicas`. `uncleanEpoch` is the leader epoch
/// of the last unclean election, or -1 if there was none.
public record Assignment(
        List<Integer> replicas, List<Integer> isr, int leader, int leaderEpoch, int partitionEpoch, int uncleanEpoch) {
    public static final int NO_LEADER = -1;

    /// The state before any metadata has arrived.
    public static final Assignment NONE = new Assignment(List.of(), List.of(), NO_LEADER, -1, -1, -1);

    public Assignment {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
    }
}
