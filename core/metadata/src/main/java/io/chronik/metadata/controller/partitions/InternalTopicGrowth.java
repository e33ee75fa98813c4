package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;

/// Raises the replication factor of internal topics as nodes join, because they may have been created on a single
/// node.
public final class InternalTopicGrowth {
    private InternalTopicGrowth() {}

    /// The reassignments to start now, so that at most `maxMoves` partitions of `topic` grow at a time. The target
    /// is `replicationFactor`, or the number of eligible nodes if that is lower.
    public static List<Command> next(ClusterImage image, String topic, int replicationFactor, int maxMoves) {
        long takers =
                image.nodes().values().stream().filter(NodeImage::takesReplicas).count();
        int wanted = (int) Math.min(replicationFactor, takers);
        return image.topic(topic)
                .map(present -> grow(image, present, wanted, maxMoves))
                .orElse(List.of());
    }

    private static List<Command> grow(ClusterImage image, TopicImage topic, int wanted, int maxMoves) {
        long moving = topic.partitions().stream().filter(PartitionImage::moving).count();
        TopicResizer resizer = new TopicResizer(topic, new ReplicaTargets(image));
        List<Command> commands = new ArrayList<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            if (moving + commands.size() >= maxMoves) break;
            PartitionImage state = topic.partitions().get(index);
            if (state.moving() || state.replicas().size() >= wanted) continue;
            int partition = index;
            AlterReassignments.begin(image, state, resizer.resized(state, wanted))
                    .ifPresent(next -> commands.add(new Command.AssignPartition(topic.id(), partition, next)));
        }
        return commands;
    }
}
