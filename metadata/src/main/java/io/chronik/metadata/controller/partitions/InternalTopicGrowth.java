package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;

/// Raises the replication factor of internal topics as nodes join, because they may have been created on a single
/// node. It also reorders the replicas, so that preferred leadership is spread over all nodes.
public final class InternalTopicGrowth {
    private final ClusterImage image;
    private final int replicationFactor;
    private final ReplicaTargets targets;
    private final IntPredicate mayLead;

    /// How many of the topic's partitions each node is the preferred leader of, including the changes decided here.
    private final Map<Integer, Integer> preferred = new HashMap<>();

    private InternalTopicGrowth(ClusterImage image, int replicationFactor) {
        this.image = image;
        this.replicationFactor = replicationFactor;
        this.targets = new ReplicaTargets(image);
        this.mayLead = new PartitionElections(image, _ -> false)::mayLead;
    }

    /// The reassignments to start now, so that at most `maxMoves` partitions of `topic` grow at a time. The target
    /// is `replicationFactor`, or the number of eligible nodes if that is lower.
    public static List<Command> next(ClusterImage image, String topic, int replicationFactor, int maxMoves) {
        return image.topic(topic)
                .map(present -> new InternalTopicGrowth(image, replicationFactor).grow(present, maxMoves))
                .orElse(List.of());
    }

    private List<Command> grow(TopicImage topic, int maxMoves) {
        long takers =
                image.nodes().values().stream().filter(NodeImage::takesReplicas).count();
        int wanted = (int) Math.min(replicationFactor, takers);
        long moving = topic.partitions().stream().filter(PartitionImage::moving).count();
        for (PartitionImage state : topic.partitions()) prefer(state, 1);
        List<Command> commands = new ArrayList<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            if (moving + commands.size() >= maxMoves) break;
            PartitionImage state = topic.partitions().get(index);
            if (state.moving() || state.replicas().size() >= wanted) continue;
            int partition = index;
            grown(state, wanted)
                    .ifPresent(next -> commands.add(new Command.AssignPartition(topic.id(), partition, next)));
        }
        return commands;
    }

    private Optional<PartitionImage> grown(PartitionImage state, int wanted) {
        List<Integer> replicas = new ArrayList<>(state.replicas());
        while (replicas.size() < wanted) {
            Optional<Integer> next = targets.next(replicas, replicas);
            if (next.isEmpty()) break;
            replicas.add(next.get());
        }
        prefer(state, -1);
        putFirst(replicas);
        preferred.merge(replicas.getFirst(), 1, Integer::sum);
        try {
            return AlterReassignments.moved(state, replicas, mayLead);
        } catch (InvalidReplicaAssignmentException leaderless) {
            return Optional.empty();
        }
    }

    private void prefer(PartitionImage state, int count) {
        if (!state.replicas().isEmpty()) preferred.merge(state.replicas().getFirst(), count, Integer::sum);
    }

    /// Puts the replica with the fewest preferred leaderships first. On a tie, the current first one stays.
    private void putFirst(List<Integer> replicas) {
        int first = Collections.min(replicas, Comparator.comparingInt(node -> preferred.getOrDefault(node, 0)));
        replicas.remove(Integer.valueOf(first));
        replicas.addFirst(first);
    }
}
