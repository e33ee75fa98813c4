package io.chronik.queues;

import io.chronik.base.Backoff;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.TopicSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.configs.ShareGroupCheck;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.QueueSettings.Window;
import io.chronik.queues.runtime.QueueConfig;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;

/// Reads the settings of a share group that its partitions' leaders apply.
record ShareSettings(NodeConfig node) implements QueueConfig.Source {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final int FIRST_LEVEL_WITH_DEAD_LETTERS = 2;

    @Override
    public QueueConfig of(ClusterImage image, String groupId, String topic) {
        EffectiveConfig effective = new EffectiveConfig(
                CATALOG, image, node.nodeId(), node.settings().set());
        Map<String, String> own = image.configOf(new ConfigResource(ConfigResource.Type.GROUP, groupId));
        UnaryOperator<String> value =
                name -> effective.valueIf(ConfigResource.Type.GROUP, own, name).strip();
        boolean deadLetters = FeatureUpdates.level(image, FeatureUpdates.SHARE_GROUPS) >= FIRST_LEVEL_WITH_DEAD_LETTERS
                && !value.apply(ShareGroupCheck.DEAD_LETTER_TOPIC).isEmpty();
        QueueSettings settings = new QueueSettings(
                bounded(value, "record.lock.duration.ms"),
                bounded(value, "delivery.count.limit"),
                bounded(value, "partition.max.record.locks"),
                value.apply("chronik.share.window").equals("offsets") ? Window.OFFSETS : Window.RECORDS,
                Boolean.parseBoolean(value.apply("share.renew.acknowledge.enable")),
                deadLetters,
                new Backoff(
                        Long.parseLong(value.apply("chronik.share.retry.backoff.ms")),
                        Long.parseLong(value.apply("chronik.share.retry.backoff.max.ms"))),
                Boolean.parseBoolean(value.apply("chronik.share.delay.enable")) && !topic.isEmpty()
                        ? delay(image, topic, value.apply("chronik.share.delay.header"), deadLetters)
                        : QueueSettings.Delay.OFF,
                Boolean.parseBoolean(value.apply("chronik.share.key.order.enable")),
                limits(image));
        boolean readCommitted = value.apply("share.isolation.level").equals("read_committed");
        return new QueueConfig(settings, readCommitted, value.apply("share.auto.offset.reset"));
    }

    /// The node's bounds may have changed with a restart, after the group's value was accepted.
    private int bounded(UnaryOperator<String> value, String name) {
        return Math.clamp(
                Long.parseLong(value.apply("share." + name)),
                node.settings().number("group.share.min." + name),
                node.settings().number("group.share.max." + name));
    }

    private QueueSettings.Delay delay(ClusterImage image, String topic, String header, boolean deadLetters) {
        var retention = TopicSettings.logSettings(image, topic, node).retention();
        boolean isUpgraded = MetadataVersions.finalized(image) >= MetadataVersions.DUE_TIME_NOTATIONS;
        return QueueSettings.Delay.of(header, retention.enabled() ? retention.ms() : -1, deadLetters, isUpgraded);
    }

    /// A snapshot is one batch of the state topic.
    private QueueSettings.Limits limits(ClusterImage image) {
        var log = TopicSettings.logSettings(image, Topic.SHARE_GROUP_STATE_TOPIC_NAME, node);
        return QueueSettings.Limits.forSnapshotsOf(
                log.message().maxBytes(), MetadataVersions.finalized(image) >= MetadataVersions.WHOLE_QUEUES);
    }
}
