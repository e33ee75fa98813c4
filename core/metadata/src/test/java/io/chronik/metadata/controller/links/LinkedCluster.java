package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.MirrorState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// The metadata of a cluster that has one link, to which tests apply decisions.
final class LinkedCluster {
    static final String NAME = "old";
    static final Link LINK = new Link(
            NAME,
            new Uuid(1, 1),
            LinkSource.of("kafka:9092", "source", Map.of()),
            List.of(),
            List.of(),
            0,
            Set.of(Link.Synced.values()),
            Link.State.ACTIVE);

    final ControllerSettings settings;
    ClusterImage image = ClusterImage.EMPTY;
    private int topicIds;

    LinkedCluster(int nodes, Map<String, String> properties) {
        settings = new ControllerSettings(1, ControllerSettings.ALL_UP_TO_THREE, true, properties);
        apply(List.of(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.OPERATIONS)));
        for (int id = 1; id <= nodes; id++) {
            Uuid disk = new Uuid(2, id);
            apply(List.of(new Command.AddNode(
                    new NodeImage(id, id, disk, disk, List.of(), null, NodeImage.State.ACTIVE, false, 0))));
        }
        apply(LinkDefinitions.create(image, LINK, settings.memory()));
    }

    void apply(List<Command> commands) {
        for (Command command : commands) image = image.apply(command);
    }

    <R> R apply(Decision<R> decision) {
        apply(decision.commands());
        return decision.reply();
    }

    Decision<List<Problem>> decideFollowing(SourceTopic... topics) {
        return MirrorTopics.follow(
                image, LINK, List.of(topics), settings, new KafkaConfigCatalog(), _ -> new Uuid(3, ++topicIds));
    }

    List<Problem> follow(SourceTopic... topics) {
        return apply(decideFollowing(topics));
    }

    static SourceTopic topic(String name, int partitions, SourceTopic.Config... configs) {
        return new SourceTopic(name, new Uuid(4, 4), partitions, 3, List.of(configs));
    }

    Uuid idOf(String topic) {
        return image.topic(topic).orElseThrow().id();
    }

    MirrorState stateOf(String topic) {
        return image.links().mirror(idOf(topic)).orElseThrow().state();
    }

    Map<String, String> configsOf(String topic) {
        return image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic));
    }
}
