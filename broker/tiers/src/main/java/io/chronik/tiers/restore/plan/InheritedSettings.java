package io.chronik.tiers.restore.plan;

import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.EffectiveSetting;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.tiers.backup.point.PointDetails;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/// Compares what topics and groups inherited in a backup's cluster with what they would inherit in this one.
final class InheritedSettings {
    static final String BACKUP_RETENTION = "chronik.backup.retention.ms";
    private static final ConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final Set<String> RETENTION =
            Set.of(TopicConfig.RETENTION_MS_CONFIG, TopicConfig.RETENTION_BYTES_CONFIG);

    private final PointDetails details;
    private final EffectiveConfig source;
    private final EffectiveConfig target;

    InheritedSettings(RestoreSource backup, EffectiveConfig target) {
        this.details = backup.point().details();
        this.source = backup.settings();
        this.target = target;
    }

    /// The settings that a topic needs as its own to behave as it did.
    SortedMap<String, String> ofTopics() {
        SortedMap<String, String> differing = new TreeMap<>();
        for (EffectiveSetting setting : source.topic("")) {
            String name = setting.key().name();
            if (setting.value() == null || setting.key().synonyms().isEmpty()) continue;
            String then = setting.value().strip();
            String now =
                    target.valueIf(ConfigResource.Type.TOPIC, Map.of(), name).strip();
            boolean wasChosen = setting.source() != ConfigSource.DEFAULT_CONFIG;
            if (!then.equals(now) && (wasChosen || keepsDefault(name, then, now))) differing.put(name, then);
        }
        return differing;
    }

    /// A default that nobody chose gives way to a longer retention, and to a `min.insync.replicas`.
    private boolean keepsDefault(String name, String then, String now) {
        if (!areKnown() || name.equals(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)) return false;
        return !RETENTION.contains(name) || limit(then) > limit(now);
    }

    private static long limit(String retention) {
        long value = Long.parseLong(retention);
        return value < 0 ? Long.MAX_VALUE : value;
    }

    /// The old nodes' settings for groups and subjects that differ here. Those are not in the metadata, so they
    /// cannot be given these as their own.
    SortedMap<String, String> ofGroups() {
        SortedMap<String, String> differing = new TreeMap<>();
        for (String name : details.nodeSettings().keySet()) {
            source.nodeValue(name)
                    .filter(then -> !target.nodeValue(name).equals(Optional.of(then)))
                    .ifPresent(then -> differing.put(name, then));
        }
        differing.remove(BACKUP_RETENTION);
        CATALOG.keys(ConfigResource.Type.TOPIC)
                .forEach(key -> differing.keySet().removeAll(key.synonyms()));
        return differing;
    }

    /// The backup retention of the old cluster, if it is longer than this one's.
    Optional<String> longerBackupRetention() {
        long now =
                Long.parseLong(target.nodeValue(BACKUP_RETENTION).orElseThrow().strip());
        return Optional.ofNullable(details.nodeSettings().get(BACKUP_RETENTION))
                .map(String::strip)
                .filter(then -> Long.parseLong(then) > now);
    }

    /// False for the backup of a release that did not record its nodes' settings.
    boolean areKnown() {
        return details.nodeId() >= 0;
    }

    static String text(Map<String, String> settings) {
        return settings.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    static boolean isChosen(EffectiveConfig defaults, String name) {
        return defaults.topic("").stream()
                .anyMatch(setting ->
                        setting.key().name().equals(name) && setting.source() != ConfigSource.DEFAULT_CONFIG);
    }
}
