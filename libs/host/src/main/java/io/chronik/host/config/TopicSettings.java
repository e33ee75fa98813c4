package io.chronik.host.config;

import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.CompactionSettings;
import io.chronik.log.config.LogSettings.CompressionSettings;
import io.chronik.log.config.LogSettings.Durability;
import io.chronik.log.config.LogSettings.MessageSettings;
import io.chronik.log.config.LogSettings.RetentionSettings;
import io.chronik.log.config.LogSettings.SegmentSettings;
import io.chronik.log.config.LogSettings.TieringSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.ListValue;
import java.util.List;
import org.apache.kafka.common.record.TimestampType;

/// The effective configs of one topic as typed values. A topic that does not exist gets the defaults of a new one.
public final class TopicSettings {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final int DEAD_LETTER_HEADER_BYTES = 4_096;

    private final EffectiveConfig effective;
    private final String topic;
    private final boolean hasObjectStore;

    private TopicSettings(EffectiveConfig effective, String topic, boolean hasObjectStore) {
        this.hasObjectStore = hasObjectStore;
        this.effective = effective;
        this.topic = topic;
    }

    public static TopicSettings of(ClusterImage image, String topic, NodeConfig node) {
        var effective = new EffectiveConfig(
                CATALOG, image, node.nodeId(), node.settings().set());
        return new TopicSettings(
                effective,
                topic,
                !node.settings().set().getOrDefault("chronik.storage.url", "").isBlank());
    }

    /// The settings of the logs of the topic's partitions.
    public static LogSettings logSettings(ClusterImage image, String topic, NodeConfig node) {
        return of(image, topic, node).logSettings();
    }

    public int minInSyncReplicas() {
        return number("min.insync.replicas");
    }

    private LogSettings logSettings() {
        List<String> policy = ListValue.elements(text("cleanup.policy"));
        RetentionSettings retention = new RetentionSettings(
                policy.contains("delete"), longNumber("retention.ms"), longNumber("retention.bytes"));
        return new LogSettings(
                new SegmentSettings(
                        number("segment.bytes"),
                        number("segment.index.bytes"),
                        number("index.interval.bytes"),
                        longNumber("segment.ms"),
                        longNumber("segment.jitter.ms")),
                retention,
                new CompactionSettings(
                        policy.contains("compact"),
                        longNumber("min.compaction.lag.ms"),
                        longNumber("max.compaction.lag.ms"),
                        Double.parseDouble(text("min.cleanable.dirty.ratio")),
                        longNumber("delete.retention.ms")),
                new MessageSettings(
                        maxBatchBytes(),
                        number("max.decompressed.message.bytes"),
                        TimestampType.forName(text("message.timestamp.type")),
                        longNumber("message.timestamp.before.max.ms"),
                        longNumber("message.timestamp.after.max.ms"),
                        takesDeadLetters()),
                new CompressionSettings(
                        text("compression.type"),
                        number("compression.gzip.level"),
                        number("compression.lz4.level"),
                        number("compression.zstd.level")),
                text("chronik.durability").equals("page-cache") ? Durability.PAGE_CACHE : Durability.FSYNC,
                policy.contains("compact") ? TieringSettings.OFF : tiering(retention));
    }

    /// The batches of a dead-letter topic may exceed its `max.message.bytes`, by the headers that a dead letter adds,
    /// and by what is lost when a record is compressed again.
    public static int withRoomForDeadLetter(int maxMessageBytes) {
        return Math.clamp(
                (long) maxMessageBytes + maxMessageBytes / 16 + DEAD_LETTER_HEADER_BYTES, 0, Integer.MAX_VALUE);
    }

    private int maxBatchBytes() {
        int maxBytes = number("max.message.bytes");
        return takesDeadLetters() ? withRoomForDeadLetter(maxBytes) : maxBytes;
    }

    private boolean takesDeadLetters() {
        return Boolean.parseBoolean(text("errors.deadletterqueue.group.enable"));
    }

    private TieringSettings tiering(RetentionSettings total) {
        if (!hasObjectStore || !Boolean.parseBoolean(text("remote.storage.enable"))) return TieringSettings.OFF;
        return new TieringSettings(
                true,
                localLimit("local.retention.ms", total.enabled() ? total.ms() : -1),
                localLimit("local.retention.bytes", total.enabled() ? total.bytes() : -1));
    }

    /// -2 means the total limit. A broker's default can also exceed that.
    private long localLimit(String setting, long total) {
        long local = longNumber(setting);
        if (total < 0) return local == -2 ? total : local;
        return local < 0 ? total : Math.min(local, total);
    }

    private String text(String setting) {
        return effective.topicValue(topic, setting).orElseThrow().strip();
    }

    private int number(String setting) {
        return Integer.parseInt(text(setting));
    }

    private long longNumber(String setting) {
        return Long.parseLong(text(setting));
    }
}
