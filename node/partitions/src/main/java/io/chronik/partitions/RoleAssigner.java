package io.chronik.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.replication.Assignment;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.RemotePart;
import io.chronik.replication.ReplicaWriter;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ObjIntConsumer;
import org.apache.kafka.common.TopicIdPartition;

/// Passes assignments from the metadata to the replicas, and notifies the [LeadershipListener]s of each new leader
/// epoch. Both happen on the replica's lane.
final class RoleAssigner {
    private final List<LeadershipListener> listeners = new CopyOnWriteArrayList<>();
    private final List<ObjIntConsumer<Partition>> whenLeading = new CopyOnWriteArrayList<>();
    private volatile RemoteStorage storage = RemoteStorage.NONE;

    void use(RemoteStorage added) {
        storage = added;
    }

    RemoteStorage storage() {
        return storage;
    }

    void addListener(LeadershipListener listener) {
        listeners.add(listener);
        whenLeading.add(listener::onLeading);
    }

    void addWriter(ObjIntConsumer<ReplicaWriter> writer) {
        whenLeading.add((partition, leaderEpoch) -> writer.accept(partition.writer(), leaderEpoch));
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
                followersAdoptProducers(state, image));
        RemoteLog log =
                image.tiers().remoteLog(partition.id().topicId(), partition.id().partition());
        RemotePart remote = log.version() == 0 ? RemotePart.NONE : RemoteParts.of(partition.id(), log, storage);
        long restoredEnd = restoredEnd(partition.id(), image);
        partition.lane().execute(() -> {
            if (restoredEnd != Long.MAX_VALUE) partition.loading().setRestoredEnd(restoredEnd);
            int epochBefore = partition.view().leaderEpoch();
            partition.tiering().assign(remote);
            partition.assign(assignment);
            if (partition.view().leaderEpoch() != epochBefore
                    && !partition.loading().isLoading()) notifyListeners(partition);
        });
    }

    private static boolean followersAdoptProducers(PartitionImage state, ClusterImage image) {
        for (Integer replica : state.replicas()) {
            NodeImage node = image.nodes().get(replica);
            if (node != null && node.metadataVersions().newest() < MetadataVersions.ADOPTED_PRODUCERS) return false;
        }
        return true;
    }

    /// A recovery records its ends in the same way as a restore, but its producers go on.
    private static long restoredEnd(TopicIdPartition id, ClusterImage image) {
        TopicOrigin origin = image.tiers().restores().topics().get(id.topicId());
        return origin == null || origin.restoredMs() == image.recovery().timeMs()
                ? Long.MAX_VALUE
                : image.tiers().restores().endOffset(id.topicId(), id.partition());
    }

    private void notifyListeners(Partition partition) {
        PartitionView view = partition.view();
        if (view.leading()) whenLeading.forEach(listener -> listener.accept(partition, view.leaderEpoch()));
        else listeners.forEach(listener -> listener.onNotLeading(partition, view.leaderEpoch()));
        if (view.role() == PartitionView.Role.IDLE && view.assignment().leader() != Assignment.NO_LEADER) {
            partition.addListener(new LateLeadership(partition, view.leaderEpoch()));
        }
    }

    /// Waits for an elected replica whose log was not ready to lead.
    private final class LateLeadership implements HighWatermarkListener {
        private final Partition partition;
        private final int leaderEpoch;

        LateLeadership(Partition partition, int leaderEpoch) {
            this.partition = partition;
            this.leaderEpoch = leaderEpoch;
        }

        @Override
        public void onChange(PartitionView view) {
            boolean sameEpoch = view.leaderEpoch() == leaderEpoch;
            if (sameEpoch && !view.leading()) return;
            partition.removeListener(this);
            if (sameEpoch) notifyListeners(partition);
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
