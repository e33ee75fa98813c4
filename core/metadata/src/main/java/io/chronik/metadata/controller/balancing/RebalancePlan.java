package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.Move;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.partitions.Racks;
import io.chronik.metadata.controller.partitions.Reassignments;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The moves that relieve filling disks, and even out the nodes' replicas and preferred leaderships. Pure: the same
/// inputs give the same plan.
///
/// @param moves in the order in which they should run: off filling disks, other copies from the smallest, reorders
public record RebalancePlan(List<Move> moves) {
    public RebalancePlan {
        moves = List.copyOf(moves);
    }

    /// What a plan is for.
    public record Goals(boolean relieveDisks, boolean equalize) {
        public static final Goals ALL = new Goals(true, true);
    }

    /// Draining nodes take no part. A partition that is being reassigned counts at its target, and stays there like
    /// the `pinned` ones. The planned space is reserved in `disks`.
    public static RebalancePlan of(ClusterImage image, DiskUsage disks, Goals goals, Predicate<PartitionKey> pinned) {
        List<Integer> nodes = image.nodes().values().stream()
                .filter(node -> !node.draining())
                .map(NodeImage::id)
                .sorted()
                .toList();
        List<PlannedPartition> partitions = smallestFirst(image, disks, pinned);
        ReplicaLoad replicas = new ReplicaLoad(new Racks(image), disks);
        if (goals.relieveDisks && !disks.filling().isEmpty()) {
            new DiskRelief(nodes, replicas).plan(inSync(image, partitions));
        }
        Set<PlannedPartition> urgent =
                partitions.stream().filter(PlannedPartition::isChanged).collect(Collectors.toSet());
        if (goals.equalize) {
            Equalizer.equalize(nodes, partitions, replicas);
            Equalizer.equalize(nodes, partitions, new LeaderLoad());
        }
        return new RebalancePlan(partitions.stream()
                .filter(PlannedPartition::isChanged)
                .sorted(Comparator.comparing(partition -> !urgent.contains(partition)))
                .map(PlannedPartition::move)
                .sorted(Comparator.comparing(Move::isReorder))
                .toList());
    }

    private static List<PlannedPartition> smallestFirst(
            ClusterImage image, DiskUsage disks, Predicate<PartitionKey> pinned) {
        List<PlannedPartition> partitions = new ArrayList<>();
        int topicIndex = 0;
        for (TopicImage topic : new TreeMap<>(image.topicsByName()).values()) {
            int index = 0;
            for (PartitionImage state : topic.partitions()) {
                PartitionKey key = new PartitionKey(topic.id(), index++);
                long sizeBytes = disks.sizeBytes(key, state.replicas());
                boolean movable = !state.moving() && !pinned.test(key);
                partitions.add(new PlannedPartition(key, topicIndex, Reassignments.target(state), sizeBytes, movable));
            }
            topicIndex++;
        }
        partitions.sort(Comparator.comparingLong(partition -> partition.sizeBytes));
        return partitions;
    }

    /// Disks are relieved even while a node is down, but a reassignment of one of its partitions could not complete.
    private static List<PlannedPartition> inSync(ClusterImage image, List<PlannedPartition> partitions) {
        return partitions.stream()
                .filter(partition -> partition.movable)
                .filter(partition -> partition.key.in(image).orElseThrow().isr().containsAll(partition.before))
                .toList();
    }
}
