package io.chronik.console.api;

import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.protocol.AdminResults;
import io.chronik.server.feature.ServingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.TopicConfig;

/// The topics that a user may describe. Only the names come from the user's client, which applies the ACLs. The rest
/// is from this node's metadata, because requests for the descriptions and settings of thousands of topics are slow.
record VisibleTopics(ClusterImage image, List<TopicImage> topics) {
    static VisibleTopics of(Admin admin, ServingContext node, boolean withInternal) {
        Set<String> names = AdminResults.await(admin.listTopics(new ListTopicsOptions().listInternal(withInternal))
                .names());
        ClusterImage image = node.image();
        return new VisibleTopics(
                image,
                names.stream().flatMap(name -> image.topic(name).stream()).toList());
    }

    List<TopicDescription> descriptions() {
        return topics.stream()
                .map(topic -> described(topic, PartitionImage::replicas))
                .toList();
    }

    /// Looks up `min.insync.replicas` by the name of a topic.
    ToIntFunction<String> minInSync(NodeConfig node) {
        var config = new EffectiveConfig(
                new KafkaConfigCatalog(), image, node.nodeId(), node.settings().set());
        return topic -> Integer.parseInt(config.topicValue(topic, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                .orElse("1")
                .strip());
    }

    static PartitionHealth health(List<TopicImage> topics, ToIntFunction<String> minInSync) {
        return PartitionHealth.of(
                topics.stream()
                        .map(topic -> described(topic, VisibleTopics::expectedInSync))
                        .toList(),
                minInSync);
    }

    /// A replica that a reassignment is still adding is not missing.
    private static List<Integer> expectedInSync(PartitionImage partition) {
        if (partition.adding().isEmpty()) return partition.replicas();
        return partition.replicas().stream()
                .filter(id -> !partition.adding().contains(id))
                .toList();
    }

    /// The topic's description, whose nodes have only their ids.
    private static TopicDescription described(TopicImage topic, Function<PartitionImage, List<Integer>> replicas) {
        List<TopicPartitionInfo> partitions = new ArrayList<>();
        for (PartitionImage partition : topic.partitions())
            partitions.add(new TopicPartitionInfo(
                    partitions.size(),
                    partition.hasLeader() ? node(partition.leader()) : Node.noNode(),
                    replicas.apply(partition).stream().map(VisibleTopics::node).toList(),
                    partition.isr().stream().map(VisibleTopics::node).toList()));
        return new TopicDescription(topic.name(), InternalTopics.contains(topic.name()), partitions);
    }

    private static Node node(int id) {
        return new Node(id, "unknown", 0);
    }
}
