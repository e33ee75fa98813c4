package io.chronik.server.partitions;

import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.link.LinksImage;
import io.chronik.replication.Assignment;
import io.chronik.replication.Partition;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Passes assignments from the metadata to the replicas, and notifies the [LeadershipListener]s of each new leader
/// epoch. Both happen on the replica's lane.
final class RoleAssigner {
    private final List<LeadershipListener> listeners = new CopyOnWriteArrayList<>();

    void addListener(LeadershipListener listener) {
        listeners.add(listener);
    }

    /// `state` and `links` must be from the same image.
    void assign(Partition partition, PartitionImage state, LinksImage links) {
        Assignment assignment = new Assignment(
                state.replicas(),
                state.isr(),
                state.leader(),
                state.leaderEpoch(),
                state.partitionEpoch(),
                state.uncleanEpoch(),
                links.linkOf(partition.id().topicId()).orElse(null),
                state.adding().size());
        partition.lane().execute(() -> {
            int epochBefore = partition.view().leaderEpoch();
            partition.assign(assignment);
            if (partition.view().leaderEpoch() == epochBefore) return;
            for (LeadershipListener listener : listeners) {
                if (partition.view().leading()) listener.onLeading(partition, assignment.leaderEpoch());
                else listener.onNotLeading(partition, assignment.leaderEpoch());
            }
        });
    }

    /// The replica has been removed from this node or has gone offline.
    void end(Partition partition) {
        partition.lane().execute(() -> {
            int endedEpoch = partition.view().leaderEpoch() + 1;
            for (LeadershipListener listener : listeners) listener.onNotLeading(partition, endedEpoch);
        });
    }
}
