package io.chronik.cli.apply;

import io.chronik.commands.output.Counted;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.ConfigSynonyms;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.protocol.DurationText;
import java.time.Duration;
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
    enum Kind {
        AGE,
        SIZE,
        COMPACTION,
        REMOTE,
        TABLE_ROWS
    }

    private static final String POLICY = TopicConfig.CLEANUP_POLICY_CONFIG;
    private static final String TIERED = TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG;
    private static final String DEAD_LETTERS = "errors.deadletterqueue.group.enable";
    private static final String ICEBERG = "chronik.iceberg.enable";
    private static final String ICEBERG_RETENTION = "chronik.iceberg.retention.ms";

    /// The losses from valid `changes` of a topic.
    ///
    /// @param config with its synonyms
    /// @param ofNode a node's settings; empty if the caller may not read them
    static List<Loss> of(Config config, Map<String, Optional<String>> changes, Map<String, String> ofNode) {
        Map<String, String> before = new HashMap<>();
        Map<String, Optional<String>> effective = new HashMap<>(changes);
        for (ConfigEntry entry : config.entries()) {
            if (entry.value() != null) before.put(entry.name(), entry.value());
            effective.computeIfPresent(entry.name(), (_, value) -> value.or(() -> inherited(entry, ofNode)));
        }
        return between(before, OwnSettings.after(before, effective));
    }

    String text(long lost, long all) {
        String amount = String.format(Locale.ROOT, "%,d of %s", lost, Counted.of(all, "record"));
        String effect = switch (kind) {
            case AGE ->
                limit == 0
                        ? "up to " + amount
                        : "up to " + amount + " now, and others at an age of "
                                + DurationText.text(Duration.ofMillis(limit));
            case SIZE -> "up to " + amount + " now, and others as it grows";
            case COMPACTION -> "up to " + amount + ": tombstones, and all but the last of each key";
            case REMOTE -> amount + ", which are only in the object store";
            case TABLE_ROWS ->
                "up to " + amount + " from the Iceberg table if their timestamps are in order, and otherwise up to all";
        };
        return "changing " + setting + " deletes " + effect;
    }

    private static List<Loss> between(Map<String, String> before, Map<String, String> after) {
        List<Loss> losses = new ArrayList<>();
        for (Kind kind : List.of(Kind.AGE, Kind.SIZE)) {
            String name = kind == Kind.AGE ? TopicConfig.RETENTION_MS_CONFIG : TopicConfig.RETENTION_BYTES_CONFIG;
            long limit = limit(after, name);
            if (!has(after, POLICY, "delete") || limit == Long.MAX_VALUE) continue;
            if (!has(before, POLICY, "delete")) losses.add(new Loss(kind, POLICY, limit));
            else if (limit < limit(before, name)) losses.add(new Loss(kind, name, limit));
            // Retention waits for a table, and for dead letters.
            else if (isSwitchedOff(before, after, ICEBERG)) losses.add(new Loss(kind, ICEBERG, limit));
            else if (isSwitchedOff(before, after, DEAD_LETTERS)) losses.add(new Loss(kind, DEAD_LETTERS, limit));
        }
        if (has(after, POLICY, "compact")) {
            if (!has(before, POLICY, "compact")) losses.add(new Loss(Kind.COMPACTION, POLICY, 0));
            else if (isSwitchedOff(before, after, ICEBERG)) losses.add(new Loss(Kind.COMPACTION, ICEBERG, 0));
            else
                for (String name :
                        List.of(TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG, TopicConfig.DELETE_RETENTION_MS_CONFIG))
                    if (limit(after, name) < limit(before, name)) losses.add(new Loss(Kind.COMPACTION, name, 0));
        }
        if (isSwitchedOff(before, after, TIERED)) losses.add(new Loss(Kind.REMOTE, TIERED, 0));
        // A table outlasts its setting, so this does not depend on whether it is enabled now.
        if (limit(after, ICEBERG_RETENTION) < limit(before, ICEBERG_RETENTION))
            losses.add(new Loss(Kind.TABLE_ROWS, ICEBERG_RETENTION, limit(after, ICEBERG_RETENTION)));
        return losses;
    }

    private static Optional<String> inherited(ConfigEntry entry, Map<String, String> ofNode) {
        for (ConfigEntry.ConfigSynonym synonym : entry.synonyms())
            if (synonym.source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG && synonym.value() != null)
                return Optional.of(ConfigSynonyms.inTopicUnit(synonym.name(), synonym.value()));
        if (!entry.name().equals(TopicConfig.RETENTION_MS_CONFIG))
            return new KafkaConfigCatalog()
                    .find(ConfigResource.Type.TOPIC, entry.name())
                    .map(ConfigKey::defaultValue);
        // As in Kafka, a topic's synonyms lack these two. An unknown retention counts as the shortest.
        for (String name : List.of("log.retention.minutes", "log.retention.hours"))
            if (ofNode.containsKey(name)) return Optional.of(ConfigSynonyms.inTopicUnit(name, ofNode.get(name)));
        return Optional.of("0");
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
