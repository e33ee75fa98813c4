package io.chronik.admin.cluster;

import java.util.List;
import java.util.Optional;

/// The topics that have a single replica although the cluster could keep three, as after a single node has grown.
public record ReplicationOffer(List<String> topics) {
    public static final int REPLICATION_FACTOR = 3;

    /// Internal topics grow by themselves, unless their replication factor is configured as 1.
    public static ReplicationOffer of(ClusterNodes members, PartitionHealth partitions) {
        return new ReplicationOffer(
                members.active().size() < REPLICATION_FACTOR ? List.of() : partitions.unreplicated());
    }

    public Optional<String> note() {
        if (topics.isEmpty()) return Optional.empty();
        String subject = topics.size() == 1
                ? "Topic " + topics.getFirst() + " has"
                : "Topic " + topics.getFirst() + " and " + (topics.size() - 1) + " more have";
        return Optional.of(subject + " a single replica, which is offline whenever its node is. Run `chronik cluster"
                + " replicate` to raise the replication factor to " + REPLICATION_FACTOR + ".");
    }
}
