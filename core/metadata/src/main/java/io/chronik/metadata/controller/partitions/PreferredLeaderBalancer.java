package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// Moves leadership back to the preferred replicas, which spreads it as evenly as the replicas. A partition is
/// moved only if it has not changed since the previous check, because a node that has just returned may fail again.
public final class PreferredLeaderBalancer {
    /// A partition that its preferred replica could lead but does not.
    private record Imbalance(Uuid topic, int partition, int partitionEpoch) {
        Optional<PartitionImage> unchangedIn(ClusterImage image) {
            return image.topic(topic)
                    .map(present -> present.partitions().get(partition))
                    .filter(state -> state.partitionEpoch() == partitionEpoch);
        }
    }

    /// Found for the first time by the previous check.
    private Set<Imbalance> seen = Set.of();

    /// Found by two checks in a row, and not elected yet.
    private final Queue<Imbalance> due = new ArrayDeque<>();

    /// Returns at most `max` elections of preferred leaders in `topics`, without waiting for a second check.
    public static List<Command> electNow(ClusterImage image, Collection<TopicImage> topics, int max) {
        PartitionElections elections = new PartitionElections(image, _ -> false);
        ElectionBatches batches = new ElectionBatches();
        int elected = 0;
        for (TopicImage topic : topics) {
            int partition = 0;
            for (PartitionImage state : topic.partitions()) {
                int index = partition++;
                if (elected == max || !elections.imbalanced(state)) continue;
                batches.add(topic.id(), PartitionElections.preferred(index, state));
                elected++;
            }
        }
        return batches.commands();
    }

    /// Returns at most `max` elections. It checks all partitions, unless the previous check has left a backlog.
    public List<Command> next(ClusterImage image, int max) {
        PartitionElections elections = new PartitionElections(image, _ -> false);
        if (due.isEmpty()) check(image, elections);
        ElectionBatches batches = new ElectionBatches();
        int elected = 0;
        while (elected < max && !due.isEmpty()) {
            Imbalance imbalance = due.remove();
            PartitionImage state = imbalance.unchangedIn(image).orElse(null);
            if (state == null || !elections.imbalanced(state)) continue;
            batches.add(imbalance.topic(), PartitionElections.preferred(imbalance.partition(), state));
            elected++;
        }
        return batches.commands();
    }

    /// Whether [#next] has left elections for the next call.
    public boolean hasBacklog() {
        return !due.isEmpty();
    }

    private void check(ClusterImage image, PartitionElections elections) {
        Set<Imbalance> found = new HashSet<>();
        for (TopicImage topic : new TreeMap<>(image.topicsByName()).values()) {
            int partition = 0;
            for (PartitionImage state : topic.partitions()) {
                int index = partition++;
                if (!elections.imbalanced(state)) continue;
                Imbalance imbalance = new Imbalance(topic.id(), index, state.partitionEpoch());
                if (seen.contains(imbalance)) due.add(imbalance);
                else found.add(imbalance);
            }
        }
        seen = found;
    }
}
