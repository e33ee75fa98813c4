package io.chronik.queues.state;

import io.chronik.coordinators.BatchBuffers;
import io.chronik.coordinators.InternalTopic;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.configs.TrashSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's `share.coordinator.*` settings.
final class CoordinatorSettings {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorSettings.class);
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final String CODEC = ShareCoordinatorConfig.STATE_TOPIC_COMPRESSION_CODEC_CONFIG;
    private static final int MIN_SEGMENT_BYTES = 1 << 20;
    /// A snapshot is one record. Its limit does not follow `message.max.bytes`, which is meant for clients.
    private static final int MAX_BATCH_BYTES = 4 << 20;

    private final Map<String, String> properties;
    private final ShareCoordinatorConfig library;

    /// `properties` are the node's static settings, which the catalog has validated.
    CoordinatorSettings(Map<String, String> properties) {
        this.properties = properties;
        Map<String, String> all = new HashMap<>(properties);
        all.putIfAbsent(
                ShareCoordinatorConfig.STATE_TOPIC_SEGMENT_BYTES_CONFIG,
                new NodeSettings(CATALOG, Map.of())
                        .text(ShareCoordinatorConfig.STATE_TOPIC_SEGMENT_BYTES_CONFIG)
                        .orElseThrow());
        // Earlier releases accepted any number here, so it must not stop a node.
        int codec = Integer.parseInt(all.getOrDefault(CODEC, "0").strip());
        if (Stream.of(CompressionType.values()).noneMatch(type -> type.id == codec)) {
            LOG.atWarn()
                    .addKeyValue("setting", CODEC)
                    .addKeyValue("value", codec)
                    .log("No codec has this number; writing without compression");
            all.remove(CODEC);
        }
        this.library = new ShareCoordinatorConfig(new AbstractConfig(ShareCoordinatorConfig.CONFIG_DEF, all, false));
    }

    ShareCoordinatorConfig library() {
        return library;
    }

    /// `__share_group_state`. Deleting it would leave every share group without its position, so it is protected.
    InternalTopic stateTopic() {
        int segmentBytes = Math.max(MIN_SEGMENT_BYTES, library.shareCoordinatorStateTopicSegmentBytes());
        Map<String, String> configs = new HashMap<>(InternalTopics.SHARE_STATE_CONFIGS);
        configs.put(TopicConfig.COMPRESSION_TYPE_CONFIG, "producer");
        configs.put(TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(segmentBytes));
        configs.put(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(Math.min(segmentBytes, MAX_BATCH_BYTES)));
        configs.put(TrashSettings.PROTECTION, "true");
        String minIsr = properties.get(ShareCoordinatorConfig.STATE_TOPIC_MIN_ISR_CONFIG);
        if (minIsr != null) configs.put(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, minIsr.strip());
        return new InternalTopic(
                Topic.SHARE_GROUP_STATE_TOPIC_NAME,
                library.shareCoordinatorStateTopicNumPartitions(),
                library.shareCoordinatorStateTopicReplicationFactor(),
                configs,
                MetadataVersions.QUEUES);
    }

    /// The one setting that can be changed while the node runs.
    int cachedBufferBytes(ClusterImage image, int nodeId) {
        int bytes = Integer.parseInt(new EffectiveConfig(CATALOG, image, nodeId, properties)
                .nodeValue(ShareCoordinatorConfig.CACHED_BUFFER_MAX_BYTES_CONFIG)
                .orElseThrow()
                .strip());
        return bytes == ShareCoordinatorConfig.CACHED_BUFFER_MAX_BYTES_DEFAULT
                ? BatchBuffers.maxCachedBytes(bytes)
                : bytes;
    }
}
