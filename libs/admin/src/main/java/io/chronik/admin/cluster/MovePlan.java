package io.chronik.admin.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/// The reassignments that drain a node. Pure.
///
/// - `moves`: the new replica list of each partition that another node can take. The new replica takes the old
///   one's position.
/// - `shrinks`: partitions that every other node already hosts. They can only lose the replica.
///
/// The target of a move is a node whose rack has no replica of the partition yet, if possible. Ties go to the node
/// with fewer replicas, and then to the lower ID.
public record MovePlan(
        int node,
        Map<TopicPartition, List<Integer>> moves,
        Map<TopicPartition, List<Integer>> shrinks,
        Map<TopicPartition, Integer> inSyncElsewhere) {
    private static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    /// `targets` are the nodes that may get replicas; `node` is never among them. A partition that is
    /// `moving` lists its old and its new replicas, of which only the new ones count.
    public static MovePlan away(
            int node,
            Collection<TopicDescription> topics,
            Collection<Node> targets,
            Map<TopicPartition, PartitionReassignment> moving) {
        MovePlan plan = new MovePlan(node, new TreeMap<>(BY_NAME), new TreeMap<>(BY_NAME), new HashMap<>());
        Map<Integer, Integer> load = new HashMap<>(ReplicaCounts.of(topics).replicas());
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                if (ReplicaCounts.ids(partition.replicas()).contains(node)) {
                    TopicPartition id = new TopicPartition(topic.name(), partition.partition());
                    PartitionReassignment move = moving.get(id);
                    plan.add(id, move == null ? partition : after(move, partition), targets, load);
                }
            }
        }
        return plan;
    }

    private static TopicPartitionInfo after(PartitionReassignment move, TopicPartitionInfo partition) {
        // The move began after the partition was described, or was cancelled before.
        if (!ReplicaCounts.ids(partition.replicas()).containsAll(move.replicas())) return partition;
        Predicate<Node> stays = replica -> !move.removingReplicas().contains(replica.id());
        return new TopicPartitionInfo(
                partition.partition(),
                partition.leader(),
                partition.replicas().stream().filter(stays).toList(),
                partition.isr().stream().filter(stays).toList());
    }

    private void add(
            TopicPartition id, TopicPartitionInfo partition, Collection<Node> targets, Map<Integer, Integer> load) {
        List<Integer> replicas = ReplicaCounts.ids(partition.replicas());
        if (!replicas.contains(node)) {
            moves.put(id, replicas);
            return;
        }
        inSyncElsewhere.put(id, (int)
                partition.isr().stream().filter(replica -> replica.id() != node).count());
        Set<String> racks = new HashSet<>();
        partition.replicas().stream()
                .filter(replica -> replica.id() != node)
                .map(Node::rack)
                .filter(Objects::nonNull)
                .forEach(racks::add);
        Node target = targets.stream()
                .filter(candidate -> candidate.id() != node && !replicas.contains(candidate.id()))
                .min(Comparator.comparing(
                                (Node candidate) -> candidate.rack() != null && racks.contains(candidate.rack()))
                        .thenComparingInt(candidate -> load.getOrDefault(candidate.id(), 0))
                        .thenComparingInt(Node::id))
                .orElse(null);
        List<Integer> after = new ArrayList<>(replicas);
        if (target == null) {
            after.remove(Integer.valueOf(node));
            shrinks.put(id, after);
        } else {
            after.set(after.indexOf(node), target.id());
            load.merge(target.id(), 1, Integer::sum);
            moves.put(id, after);
        }
    }

    /// The topics that would have too few in-sync replicas for acks=all, or none, without the node. As on a node,
    /// `min.insync.replicas` is capped at the number of remaining replicas.
    public List<String> topicsBelowMinIsr(ToIntFunction<String> minInSync) {
        return shrinks.entrySet().stream()
                .filter(shrink -> {
                    int wanted = Math.min(
                            minInSync.applyAsInt(shrink.getKey().topic()),
                            shrink.getValue().size());
                    return inSyncElsewhere.getOrDefault(shrink.getKey(), 0) < Math.max(1, wanted);
                })
                .map(shrink -> shrink.getKey().topic())
                .distinct()
                .toList();
    }

    public List<String> shrinkingTopics() {
        return shrinks.keySet().stream().map(TopicPartition::topic).distinct().toList();
    }

    public int size() {
        return moves.size() + shrinks.size();
    }
}
