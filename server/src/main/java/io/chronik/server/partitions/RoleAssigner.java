package io.chronik.server.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.Assignment;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.RemotePart;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Passes assignments from the metadata to the replicas, and notifies the [LeadershipListener]s of each new leader
/// epoch. Both happen on the replica's lane.
final class RoleAssigner {
    private final List<LeadershipListener> listeners = new CopyOnWriteArrayList<>();
    private volatile RemoteStorage storage = RemoteStorage.NONE;

    void use(RemoteStorage added) {
        storage = added;
    }

    RemoteStorage storage() {
        return storage;
    }

    void addListener(LeadershipListener listener) {
        listeners.add(listener);
    }

    /// `state` must be from `image`.
    void assign(Partition partition, PartitionImage state, ClusterImage image) {
        Assignment assignment = new Assignment(
                state.replicas(),
                state.isr(),
                state.leader(),
                state.leaderEpoch(),
                state.partitionEpoch(),
                state.uncleanEpoch(),
                image.links().linkOf(partition.id().topicId()).orElse(null),
                state.adding().size(),
                !state.elr().isEmpty(),
                state.replicas().stream()
                        .flatMap(node -> image.node(node).stream())
                        .allMatch(node -> node.metadataVersions().newest() >= MetadataVersions.TIERS));
        RemoteLog log =
                image.tiers().remoteLog(partition.id().topicId(), partition.id().partition());
        RemotePart remote = log.version() == 0 ? RemotePart.NONE : RemoteParts.of(partition.id(), log, storage);
        partition.lane().execute(() -> {
            int epochBefore = partition.view().leaderEpoch();
            partition.assignRemote(remote);
            partition.assign(assignment);
            if (partition.view().leaderEpoch() != epochBefore && !partition.isLoading()) notifyListeners(partition);
        });
    }

    private void notifyListeners(Partition partition) {
        PartitionView view = partition.view();
        for (LeadershipListener listener : listeners) {
            if (view.leading()) listener.onLeading(partition, view.leaderEpoch());
            else listener.onNotLeading(partition, view.leaderEpoch());
        }
    }

    /// The replica has been removed from this node or has gone offline.
    void end(Partition partition) {
        partition.lane().execute(() -> {
            int endedEpoch = partition.view().leaderEpoch() + 1;
            for (LeadershipListener listener : listeners) listener.onNotLeading(partition, endedEpoch);
        });
    }
}
