package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// Moves leadership back to the preferred replicas, which spreads it as evenly as the replicas. A partition is
/// moved only if it has not changed since the previous check, because a node that has just returned may fail again.
public final class PreferredLeaderBalancer {
    private record Imbalance(Uuid topic, int partition) {}

    /// The partition epochs at the previous check, of the partitions that were not led by their preferred replica.
    private Map<Imbalance, Integer> seen = new HashMap<>();

    /// At most `max` elections of preferred leaders in `topics`, without waiting for a second check.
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

    /// Checks all partitions, and returns at most `max` elections.
    public List<Command> next(ClusterImage image, int max) {
        PartitionElections elections = new PartitionElections(image, _ -> false);
        ElectionBatches batches = new ElectionBatches();
        Map<Imbalance, Integer> found = new HashMap<>();
        int elected = 0;
        for (TopicImage topic : new TreeMap<>(image.topicsByName()).values()) {
            int partition = 0;
            for (PartitionImage state : topic.partitions()) {
                int index = partition++;
                if (!elections.imbalanced(state)) continue;
                Imbalance imbalance = new Imbalance(topic.id(), index);
                if (elected < max && seen.getOrDefault(imbalance, -1) == state.partitionEpoch()) {
                    batches.add(topic.id(), PartitionElections.preferred(index, state));
                    elected++;
                } else {
                    found.put(imbalance, state.partitionEpoch());
                }
            }
        }
        seen = found;
        return batches.commands();
    }
}
