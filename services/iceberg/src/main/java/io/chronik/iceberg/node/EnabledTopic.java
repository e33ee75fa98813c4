package io.chronik.iceberg.node;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// A topic that enables a table.
///
/// @param nodeId that commits it: the leader of the first partition that has one, or -1
record EnabledTopic(ScannedTopic topic, TableSettings settings, int nodeId) {
    static Optional<EnabledTopic> of(ClusterImage image, Uuid topicId) {
        return image.topic(topicId)
                .flatMap(topic -> TableSettings.of(image, topic.name())
                        .map(settings -> new EnabledTopic(
                                new ScannedTopic(
                                        topic.name(),
                                        topic.id(),
                                        topic.partitions().size(),
                                        InternalTopics.contains(topic.name()),
                                        true),
                                settings,
                                topic.partitions().stream()
                                        .filter(PartitionImage::hasLeader)
                                        .findFirst()
                                        .map(PartitionImage::leader)
                                        .orElse(-1))));
    }

    static List<EnabledTopic> all(ClusterImage image) {
        return image.configs().keySet().stream()
                .filter(resource -> resource.type() == ConfigResource.Type.TOPIC)
                .flatMap(resource -> image.topic(resource.name()).stream())
                .flatMap(topic -> of(image, topic.id()).stream())
                .toList();
    }
}
