package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Chooses the replicas of a topic's partitions for another replication factor. It also reorders them, so that the
/// topic's preferred leaders are spread over the nodes.
public final class TopicResizer {
    private final ReplicaTargets targets;

    /// How many of the topic's partitions each node is the preferred leader of, including the changes chosen here.
    private final Map<Integer, Integer> preferred = new HashMap<>();

    public TopicResizer(TopicImage topic, ReplicaTargets targets) {
        this.targets = targets;
        for (PartitionImage state : topic.partitions()) prefer(state.replicas(), 1);
    }

    /// `replicationFactor` replicas for the partition, or fewer if too few nodes take replicas.
    public List<Integer> resized(PartitionImage state, int replicationFactor) {
        List<Integer> replicas = new ArrayList<>(Reassignments.target(state));
        while (replicas.size() > replicationFactor) replicas.remove(Integer.valueOf(targets.surplus(replicas, state)));
        while (replicas.size() < replicationFactor) {
            Optional<Integer> next = targets.next(replicas, replicas);
            if (next.isEmpty()) break;
            replicas.add(next.get());
        }
        prefer(state.replicas(), -1);
        putFirst(replicas);
        prefer(replicas, 1);
        return replicas;
    }

    private void prefer(List<Integer> replicas, int count) {
        if (!replicas.isEmpty()) preferred.merge(replicas.getFirst(), count, Integer::sum);
    }

    /// Puts the replica with the fewest preferred leaderships first. On a tie, the current first one stays.
    private void putFirst(List<Integer> replicas) {
        int first = Collections.min(replicas, Comparator.comparingInt(node -> preferred.getOrDefault(node, 0)));
        replicas.remove(Integer.valueOf(first));
        replicas.addFirst(first);
    }
}
