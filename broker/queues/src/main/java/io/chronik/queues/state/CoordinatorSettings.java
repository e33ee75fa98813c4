package io.chronik.queues.state;

import io.chronik.coordinators.BatchBuffers;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's `share.coordinator.*` settings.
final class CoordinatorSettings {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorSettings.class);
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final String CODEC = ShareCoordinatorConfig.STATE_TOPIC_COMPRESSION_CODEC_CONFIG;

    private final Map<String, String> properties;
    private final ShareCoordinatorConfig library;

    /// `properties` are the node's static settings, which the catalog has validated.
    CoordinatorSettings(Map<String, String> properties) {
        this.properties = properties;
        Map<String, String> all = new HashMap<>(properties);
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
