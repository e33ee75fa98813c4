package io.chronik.it.requests;

import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/// Config names with valid and invalid values. Broker configs are limited to those that do not disturb other
/// clients.
final class ConfigValues {
    private record Setting(String name, List<String> values) {
        Setting(String name, String... values) {
            this(name, List.of(values));
        }
    }

    private static final List<Setting> TOPIC = List.of(
            new Setting("retention.ms", "-1", "86400000", "1000", "-2", "abc"),
            new Setting("retention.bytes", "-1", "100000", "0", ""),
            new Setting("cleanup.policy", "delete", "compact", "compact,delete", "delete,delete", "", "none"),
            new Setting(
                    "compression.type", "producer", "gzip", "snappy", "lz4", "zstd", "uncompressed", "GZIP", "brotli"),
            new Setting("max.message.bytes", "1048588", "100", "0", "-1", "2147483647"),
            new Setting("message.timestamp.type", "CreateTime", "LogAppendTime", "Never"),
            new Setting("message.timestamp.before.max.ms", "9223372036854775807", "1000", "-1"),
            new Setting("message.timestamp.after.max.ms", "3600000", "9223372036854775807", "0"),
            new Setting("segment.bytes", "1048576", "14", "2147483648"),
            new Setting("segment.ms", "604800000", "500", "0"),
            new Setting("segment.jitter.ms", "0", "100", "9223372036854775807"),
            new Setting("min.insync.replicas", "1", "1", "1", "2", "0"),
            new Setting("min.cleanable.dirty.ratio", "0.5", "0", "1", "2", "NaN"),
            new Setting("min.compaction.lag.ms", "0", "1000", "-1"),
            new Setting("delete.retention.ms", "86400000", "0"),
            new Setting("flush.messages", "9223372036854775807", "1", "0"),
            new Setting("unclean.leader.election.enable", "false", "true", "yes"),
            new Setting("leader.replication.throttled.replicas", "*", "0:1", "none", "x"),
            new Setting("no.such.setting", "1", ""));

    private static final List<Setting> BROKER = List.of(
            new Setting("log.cleaner.threads", "1", "0", "x"),
            new Setting("log.retention.ms", "604800000", "-1", "-5"),
            new Setting("compression.type", "producer", "x"),
            new Setting("log.segment.bytes", "1073741824", "1"),
            new Setting("node.id", "1"),
            new Setting("no.such.setting", "1"));

    private static final List<Setting> GROUP = List.of(
            new Setting("consumer.session.timeout.ms", "45000", "1", "x"),
            new Setting("consumer.heartbeat.interval.ms", "5000", "0"),
            new Setting("share.session.timeout.ms", "45000"),
            new Setting("no.such.setting", "1"));

    private static final List<Setting> LOGGER = List.of(new Setting("org.apache.kafka", "INFO", "WARN", "LOUD"));

    private static final List<Setting> METRICS = List.of(
            new Setting("interval.ms", "300000", "1"),
            new Setting("metrics", "", "*"),
            new Setting("match", "client_id=.*", "client_id=(", "x"));

    private final RequestRandom dice;
    private final Cluster cluster;
    private ConfigResource.Type type = ConfigResource.Type.TOPIC;
    private int topic;
    private Setting setting = TOPIC.get(0);

    ConfigValues(RequestRandom dice, Cluster cluster) {
        this.dice = dice;
        this.cluster = cluster;
    }

    void nextResource(int ofTopic) {
        topic = ofTopic;
        int kind = dice.below(20);
        type = kind < 14
                ? ConfigResource.Type.TOPIC
                : switch (kind) {
                    case 14, 15 -> ConfigResource.Type.BROKER;
                    case 16 -> ConfigResource.Type.BROKER_LOGGER;
                    case 17 -> ConfigResource.Type.CLIENT_METRICS;
                    default -> ConfigResource.Type.GROUP;
                };
    }

    int resourceType() {
        return type.id();
    }

    String resourceName() {
        return switch (type) {
            case TOPIC -> dice.below(100) == 0 ? Cluster.OFFSETS_TOPIC : cluster.topicName(topic);
            case BROKER -> dice.below(2) == 0 ? "" : Integer.toString(cluster.nodeId());
            case BROKER_LOGGER -> Integer.toString(cluster.nodeId());
            case GROUP -> cluster.groupName(dice.below(Cluster.GROUPS));
            default -> "metrics";
        };
    }

    void next(ApiKeys key) {
        setting = dice.one(key == ApiKeys.CREATE_TOPICS ? TOPIC : settings());
    }

    private List<Setting> settings() {
        return switch (type) {
            case BROKER -> BROKER;
            case BROKER_LOGGER -> LOGGER;
            case GROUP -> GROUP;
            case CLIENT_METRICS -> METRICS;
            default -> TOPIC;
        };
    }

    String name() {
        return setting.name;
    }

    String randomName() {
        return dice.one(settings()).name;
    }

    /// The first value of each setting is a good one.
    @Nullable
    String value() {
        return dice.below(3) > 0 ? setting.values.get(0) : dice.one(setting.values);
    }
}
