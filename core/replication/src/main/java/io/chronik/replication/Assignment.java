package io.chronik.replication;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A partition's state in the metadata log. `partitionEpoch` increases with every change, and `leaderEpoch` with
/// every new leader or restart of the leader. `isr` is a subset of `replicas`. `uncleanEpoch` is the leader epoch
/// of the last unclean election, or -1 if there was none. `link` names the link of a read-only mirror, and is
/// otherwise null. `addingCount` of the replicas are being added by a reassignment.
///
/// @param hasElr whether replicas outside the ISR may be elected, so that nothing may be committed
/// @param followersAdoptProducers whether every replica's release adopts the producers of a [FetchResult.OutOfRange]
public record Assignment(
        List<Integer> replicas,
        List<Integer> isr,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        int uncleanEpoch,
        @Nullable String link,
        int addingCount,
        boolean hasElr,
        boolean followersAdoptProducers) {
    public static final int NO_LEADER = -1;

    /// The state before any metadata has arrived.
    public static final Assignment NONE = new Assignment(List.of(), List.of(), NO_LEADER, -1, -1, -1);

    public Assignment {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
    }

    /// The assignment of a partition that is neither a mirror nor being reassigned.
    public Assignment(
            List<Integer> replicas,
            List<Integer> isr,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            int uncleanEpoch) {
        this(replicas, isr, leader, leaderEpoch, partitionEpoch, uncleanEpoch, null, 0, false, true);
    }

    public boolean isMirror() {
        return link != null;
    }

    /// A promotion does not change the partition epoch. It is never undone, so it is newer than any mirror.
    boolean isNewerThan(Assignment other) {
        return partitionEpoch > other.partitionEpoch
                || (partitionEpoch == other.partitionEpoch && other.isMirror() && !isMirror());
    }
}
