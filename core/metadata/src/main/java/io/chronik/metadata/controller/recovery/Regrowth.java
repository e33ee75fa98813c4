package io.chronik.metadata.controller.recovery;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.partitions.InternalTopicGrowth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;

/// Gives the topics of a recovered cluster their former replication factor back, a few partitions at a time, as nodes
/// join.
public final class Regrowth {
    private Regrowth() {}

    /// The reassignments to start now, so that at most `maxMoves` partitions grow at a time, and the end of the
    /// regrowth of topics that need no more.
    public static List<Command> next(ClusterImage image, int maxMoves) {
        List<Command> commands = new ArrayList<>();
        ClusterImage newest = image;
        int budget = maxMoves;
        for (Map.Entry<Uuid, Integer> target : new TreeMap<>(image.recovery().replicationFactors()).entrySet()) {
            if (budget <= 0 || commands.size() >= maxMoves) break;
            Optional<TopicImage> topic = image.topic(target.getKey());
            if (topic.isEmpty() || missing(topic.get(), target.getValue()) == 0) {
                commands.add(new RecoveryCommand.EndRegrowth(target.getKey()));
                continue;
            }
            List<Command> moves = InternalTopicGrowth.next(newest, topic.get().name(), target.getValue(), budget);
            for (Command move : moves) newest = newest.apply(move);
            commands.addAll(moves);
            budget -= moves.size() + count(topic.get(), PartitionImage::moving);
        }
        return commands;
    }

    /// How many partitions have fewer replicas than before the recovery, not counting replicas that are being copied.
    public static int remaining(ClusterImage image) {
        return image.recovery().replicationFactors().entrySet().stream()
                .mapToInt(target -> image.topic(target.getKey())
                        .map(topic -> missing(topic, target.getValue()))
                        .orElse(0))
                .sum();
    }

    private static int missing(TopicImage topic, int factor) {
        return count(topic, state -> state.replicas().size() - state.adding().size() < factor);
    }

    private static int count(TopicImage topic, Predicate<PartitionImage> condition) {
        return (int) topic.partitions().stream().filter(condition).count();
    }
}
