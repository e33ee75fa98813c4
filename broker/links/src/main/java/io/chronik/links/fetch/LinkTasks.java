package io.chronik.links.fetch;

import static java.util.Objects.requireNonNull;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaMirror;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;

/// The tasks of one link on this node: one for each read-only mirror partition that the node leads. The link's thread
/// changes them, and any thread reads them.
final class LinkTasks {
    /// @param peers the other nodes that fetch for the link
    record Changes(boolean added, List<MirrorTask> removed, Set<Integer> peers) {}

    private final String link;
    private final int nodeId;
    private final PartitionRegistry replicas;
    private final Supplier<ClusterImage> images;
    private final FetcherEvents events;
    private final MirrorTask.Listener listener;
    private final CopiedTotals totals = new CopiedTotals();
    private final Map<TopicIdPartition, MirrorTask> tasks = new ConcurrentHashMap<>();

    LinkTasks(String link, ClusterContext cluster, FetcherEvents events, MirrorTask.Listener listener) {
        this.link = link;
        this.nodeId = cluster.nodeId();
        this.replicas = cluster.replicas();
        this.images = cluster.metadata()::image;
        this.events = events;
        this.listener = listener;
    }

    /// A live view.
    Collection<MirrorTask> all() {
        return tasks.values();
    }

    CopiedTotals totals() {
        return totals;
    }

    /// Adds, removes, starts and stops tasks as `image` and the replicas' roles demand.
    Changes reconcile(ClusterImage image) {
        Set<TopicIdPartition> gone = new HashSet<>(tasks.keySet());
        List<MirrorTask> removed = new ArrayList<>();
        Set<Integer> peers = new HashSet<>();
        boolean added = false;
        for (Mirror mirror : image.links().mirrors().values()) {
            TopicImage topic = image.topic(mirror.topicId()).orElse(null);
            if (topic == null || !mirror.link().equals(link) || !mirror.isReadOnly()) continue;
            for (int index = 0; index < topic.partitions().size(); index++) {
                TopicIdPartition id = new TopicIdPartition(topic.id(), index, topic.name());
                int leader = topic.partitions().get(index).leader();
                if (leader != nodeId) {
                    if (leader != PartitionImage.NO_LEADER && isMirroring(mirror)) peers.add(leader);
                    continue;
                }
                Optional<ReplicaMirror> replica =
                        replicas.mirror(id).filter(found -> found.view().leading());
                if (replica.isEmpty()) continue;
                gone.remove(id);
                added |= ensure(replica.get(), mirror, removed);
            }
        }
        for (TopicIdPartition id : gone) removed.add(requireNonNull(tasks.remove(id)));
        for (MirrorTask task : removed) {
            task.setActive(false);
            task.status().countBytes();
        }
        return new Changes(added, removed, peers);
    }

    /// Returns whether the partition needed a new task.
    private boolean ensure(ReplicaMirror replica, Mirror mirror, List<MirrorTask> removed) {
        PartitionView view = replica.view();
        MirrorTask before = tasks.get(replica.id());
        boolean isNew = before == null || !before.isFor(replica, view.leaderEpoch());
        if (isNew) {
            if (before != null) removed.add(before);
            var retention = new MirrorRetention(replica, view.leaderEpoch(), replicas.holds(), images);
            tasks.put(
                    replica.id(),
                    new MirrorTask(
                            replica, view.leaderEpoch(), mirror.sourceTopicId(), retention, events, totals, listener));
        }
        MirrorTask task = requireNonNull(tasks.get(replica.id()));
        if (mirror.emptyPartitions().contains(replica.id().partition())) task.onBegunEmpty();
        task.setActive(isMirroring(mirror));
        return isNew;
    }

    private static boolean isMirroring(Mirror mirror) {
        return mirror.state() instanceof MirrorState.Mirroring;
    }
}
