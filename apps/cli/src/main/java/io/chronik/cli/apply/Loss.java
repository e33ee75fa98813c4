package io.chronik.cli.apply;

import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.ConfigSynonyms;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/// A way in which new settings delete records that the old ones keep. Pure.
///
/// @param setting the one that causes it
/// @param limit the new age in milliseconds, or the new size of a partition in bytes
record Loss(Kind kind, String setting, long limit) {
    enum Kind { AGE, SIZE, COMPACTION, REMOTE, TABLE_ROWS }

    private static final String POLICY = TopicConfig.CLEANUP_POLICY_CONFIG;
    private static final String TIERED = TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG;
    private static final String ICEBERG = "chronik.iceberg.enable";
    private static final String ICEBERG_RETENTION = "chronik.iceberg.retention.ms";

    /// Both are effective settings, with valid values.
    static List<Loss> between(Map<String, String> before, Map<String, String> after) {
        List<Loss> losses = new ArrayList<>();
        for (Kind kind : List.of(Kind.AGE, Kind.SIZE)) {
            String name = kind == Kind.AGE ? TopicConfig.RETENTION_MS_CONFIG : TopicConfig.RETENTION_BYTES_CONFIG;
            long limit = limit(after, name);
            if (!has(after, POLICY, "delete") || limit == Long.MAX_VALUE) continue;
            if (!has(before, POLICY, "delete")) losses.add(new Loss(kind, POLICY, limit));
            else if (limit < limit(before, name)) losses.add(new Loss(kind, name, limit));
            // Retention waits for a table.
            else if (isSwitchedOff(before, after, ICEBERG)) losses.add(new Loss(kind, ICEBERG, limit));
        }
        if (has(after, POLICY, "compact")) {
            if (!has(before, POLICY, "compact")) losses.add(new Loss(Kind.COMPACTION, POLICY, 0));
            else for (String name : List.of(TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG, TopicConfig.DELETE_RETENTION_MS_CONFIG))
                if (limit(after, name) < limit(before, name)) losses.add(new Loss(Kind.COMPACTION, name, 0));
        }
        if (isSwitchedOff(before, after, TIERED)) losses.add(new Loss(Kind.REMOTE, TIERED, 0));
        // A table outlasts its setting, so this does not depend on whether it is enabled now.
        if (limit(after, ICEBERG_RETENTION) < limit(before, ICEBERG_RETENTION))
            losses.add(new Loss(Kind.TABLE_ROWS, ICEBERG_RETENTION, limit(after, ICEBERG_RETENTION)));
        return losses;
    }

    /// The effective settings of a topic after `changes`. `config` has the synonyms, which give the defaults.
    static Map<String, String> effective(Config config, Map<String, Optional<String>> changes) {
        Map<String, String> values = new HashMap<>();
        for (ConfigEntry entry : config.entries())
            changes.getOrDefault(entry.name(), Optional.ofNullable(entry.value())).or(() -> inherited(entry)).ifPresent(value -> values.put(entry.name(), value));
        return values;
    }

    private static Optional<String> inherited(ConfigEntry entry) {
        return entry.synonyms().stream()
                .filter(synonym -> !OwnSettings.isOwn(synonym.source()) && synonym.value() != null)
                .findFirst()
                .map(synonym -> ConfigSynonyms.inTopicUnit(synonym.name(), synonym.value()))
                .or(() -> new KafkaConfigCatalog().find(ConfigResource.Type.TOPIC, entry.name()).map(ConfigKey::defaultValue));
    }

    static boolean isTiered(Map<String, String> settings) {
        return has(settings, TIERED, "true");
    }

    private static boolean isSwitchedOff(Map<String, String> before, Map<String, String> after, String name) {
        return has(before, name, "true") && !has(after, name, "true");
    }

    private static boolean has(Map<String, String> settings, String name, String word) {
        return settings.getOrDefault(name, "").toLowerCase(Locale.ROOT).contains(word);
    }

    private static long limit(Map<String, String> settings, String name) {
        long value = Long.parseLong(settings.getOrDefault(name, "-1").strip());
        return value < 0 ? Long.MAX_VALUE : value;
    }
}
