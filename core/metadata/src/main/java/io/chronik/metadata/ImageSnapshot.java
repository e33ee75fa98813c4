package io.chronik.metadata;

import io.chronik.base.Cap;
import io.chronik.metadata.election.FormerDirectory;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// Converts an image into the commands that rebuild it from the empty one. Their order and content depend only on
/// the state, so equal images give equal snapshots on every node.
public final class ImageSnapshot {
    private static final Comparator<ConfigResource> BY_TYPE_AND_NAME =
            Comparator.comparing(ConfigResource::type).thenComparing(ConfigResource::name);
    private static final int NO_NODE = -1;
    private static final Cap MAX_PARTITIONS_PER_COMMAND = Cap.of("metadata.partitions-per-command", 10_000, 1);

    private ImageSnapshot() {}

    /// Replayed on [ClusterImage#EMPTY], the commands produce an image equal to `image` except for the index, which
    /// is in the snapshot's header.
    public static void write(ClusterImage image, Consumer<Command> out) {
        new TreeMap<>(image.features()).forEach((name, level) -> out.accept(new Command.SetFeature(name, level)));
        new TreeMap<>(image.nodes()).values().forEach(node -> out.accept(new Command.AddNode(node)));
        SortedMap<String, TopicImage> topics = new TreeMap<>(image.topicsByName());
        for (TopicImage topic : topics.values()) {
            create(topic.name(), topic.id(), topic.partitions(), new TreeMap<>(image.configOf(resource(topic))), out);
        }
        image.configs().keySet().stream()
                .filter(resource ->
                        !(resource.type() == ConfigResource.Type.TOPIC && topics.containsKey(resource.name())))
                .sorted(BY_TYPE_AND_NAME)
                .map(resource -> new Command.SetConfig(resource, new TreeMap<>(image.configOf(resource)), List.of()))
                .forEach(out);
        if (image.nextProducerId() > 0) {
            out.accept(new Command.AllocateProducerIds(NO_NODE, NO_NODE, image.nextProducerId()));
        }
        for (FormerDirectory directory : new TreeMap<>(image.formerDirectories()).values())
            directory.parts().forEach(part -> out.accept(new Command.AddFormerDirectory(part)));
        image.balancing().snapshot(out);
        SecuritySnapshot.write(image.security(), out);
        LinkSnapshot.write(image.links(), out);
        RecoveryCommand.snapshot(image.recovery(), out);
        TrashSnapshot.write(image.trash(), out);
        TierCommand.snapshot(image.tiers(), out);
        new TreeMap<>(image.awaitedGroups()).forEach((id, groups) -> out.accept(new Command.AwaitGroups(id, groups)));
    }

    /// Splits the creation of a topic of any size into commands that each fit in one record of the log.
    public static void create(
            String name,
            Uuid id,
            List<PartitionImage> partitions,
            SortedMap<String, String> configs,
            Consumer<Command> out) {
        int first = MAX_PARTITIONS_PER_COMMAND.limit(partitions.size());
        out.accept(new Command.CreateTopic(name, id, partitions.subList(0, first), configs));
        add(id, first, partitions.subList(first, partitions.size()), out);
    }

    /// Splits the partitions that are added from `firstPartition` on into commands that each fit in one record of the
    /// log.
    public static void add(Uuid id, int firstPartition, List<PartitionImage> partitions, Consumer<Command> out) {
        int first = firstPartition;
        for (List<PartitionImage> part : MAX_PARTITIONS_PER_COMMAND.split(partitions)) {
            out.accept(new Command.AddPartitions(id, first, part));
            first += part.size();
        }
    }

    private static ConfigResource resource(TopicImage topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
    }
}
