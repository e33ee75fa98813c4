package io.chronik.queues.state;

import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.configs.ShareGroupCheck;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.ConfigResource;

/// The settings of one share group that its partitions' leaders apply.
///
/// @param offsetReset `latest`, `earliest` or `by_duration:` with an ISO 8601 duration, in any case
/// @param backoffMs 0 if back-off is off
/// @param deadLetterTopic empty for none. A name that an earlier release stored may be invalid.
public record ShareSettings(
        int lockDurationMs,
        int deliveryCountLimit,
        int maxRecordLocks,
        String offsetReset,
        boolean readCommitted,
        boolean renewEnabled,
        boolean windowCountsOffsets,
        long backoffMs,
        long backoffMaxMs,
        boolean delayEnabled,
        String delayHeader,
        boolean keyOrder,
        String deadLetterTopic) {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final int FIRST_LEVEL_WITH_DEAD_LETTERS = 2;

    /// The result depends on the image's configs and features only.
    public static ShareSettings of(ClusterImage image, int nodeId, NodeSettings node, String groupId) {
        EffectiveConfig effective = new EffectiveConfig(CATALOG, image, nodeId, node.set());
        Map<String, String> own = image.configOf(new ConfigResource(ConfigResource.Type.GROUP, groupId));
        UnaryOperator<String> value =
                name -> effective.valueIf(ConfigResource.Type.GROUP, own, name).strip();
        boolean deadLetters = FeatureUpdates.level(image, FeatureUpdates.SHARE_GROUPS) >= FIRST_LEVEL_WITH_DEAD_LETTERS;
        return new ShareSettings(
                bounded(value, node, "record.lock.duration.ms"),
                bounded(value, node, "delivery.count.limit"),
                bounded(value, node, "partition.max.record.locks"),
                value.apply("share.auto.offset.reset"),
                value.apply("share.isolation.level").equals("read_committed"),
                Boolean.parseBoolean(value.apply("share.renew.acknowledge.enable")),
                value.apply("chronik.share.window").equals("offsets"),
                Long.parseLong(value.apply("chronik.share.retry.backoff.ms")),
                Long.parseLong(value.apply("chronik.share.retry.backoff.max.ms")),
                Boolean.parseBoolean(value.apply("chronik.share.delay.enable")),
                value.apply("chronik.share.delay.header"),
                Boolean.parseBoolean(value.apply("chronik.share.key.order.enable")),
                deadLetters ? value.apply(ShareGroupCheck.DEAD_LETTER_TOPIC) : "");
    }

    /// The node's bounds may have changed with a restart, after the group's value was accepted.
    private static int bounded(UnaryOperator<String> value, NodeSettings node, String name) {
        return Math.clamp(
                Long.parseLong(value.apply("share." + name)),
                node.number("group.share.min." + name),
                node.number("group.share.max." + name));
    }
}
