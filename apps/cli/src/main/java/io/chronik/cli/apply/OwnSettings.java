package io.chronik.cli.apply;

import io.chronik.metadata.config.ApplyOwner;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.SchemaValidationConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/// Compares the settings that a topic or a group has of its own with those of a file. Pure.
final class OwnSettings {
    /// Written by the cluster, by [TopicOwners], or by the tools that move replicas.
    private static final Set<String> OF_OTHERS = Set.of(
            ApplyOwner.SETTING,
            "chronik.share.dead.letter.owner",
            "leader.replication.throttled.replicas",
            "follower.replication.throttled.replicas");

    private static final Pattern ALIASED =
            Pattern.compile("(chronik|confluent)(\\.(key|value)\\.(schema\\.validation|subject\\.name\\.strategy))");

    private OwnSettings() {}

    static boolean isOfOthers(String name) {
        return OF_OTHERS.contains(name);
    }

    static Map<String, Optional<String>> changes(
            ConfigResource.Type type, Map<String, String> own, Map<String, Optional<String>> wanted) {
        Map<String, Optional<String>> changes = new TreeMap<>();
        wanted.forEach((name, value) -> {
            String now = own.get(name);
            if (now != null && value.isPresent() && isSame(type, name, now, value.get())) return;
            String alias = aliasOf(name);
            String ofAlias = wanted.containsKey(alias) ? null : own.get(alias);
            if (now == null
                    && ofAlias != null
                    && value.isPresent()
                    && isSameValidation(Map.of(alias, ofAlias), Map.of(name, value.get()))) return;
            if (now != null || value.isPresent()) changes.put(name, value);
            if (ofAlias != null) changes.put(alias, Optional.empty());
        });
        return changes;
    }

    static boolean isListed(String name, Map<String, Optional<String>> wanted) {
        return wanted.containsKey(name) || wanted.containsKey(aliasOf(name));
    }

    static Map<String, String> after(Map<String, String> before, Map<String, Optional<String>> changes) {
        Map<String, String> after = new TreeMap<>(before);
        changes.forEach((name, value) -> after.compute(name, (_, _) -> value.orElse(null)));
        return after;
    }

    private static String aliasOf(String name) {
        Matcher parts = ALIASED.matcher(name);
        return parts.matches() ? (parts.group(1).equals("chronik") ? "confluent" : "chronik") + parts.group(2) : name;
    }

    /// An invalid value differs from all others, so that the cluster gets to reject it.
    private static boolean isSame(ConfigResource.Type type, String name, String one, String other) {
        if (one.equals(other)) return true;
        ConfigDef.Type kind =
                new KafkaConfigCatalog().find(type, name).map(ConfigKey::type).orElse(ConfigDef.Type.STRING);
        try {
            return typed(name, one, kind).equals(typed(name, other, kind));
        } catch (ConfigException _) {
            return false;
        }
    }

    private static Object typed(String name, String text, ConfigDef.Type kind) {
        Object value = ConfigDef.parseType(name, text, kind);
        return name.equals(TopicConfig.CLEANUP_POLICY_CONFIG) && value instanceof List<?> list
                ? Set.copyOf(list)
                : value;
    }

    private static boolean isSameValidation(Map<String, String> one, Map<String, String> other) {
        try {
            return SchemaValidationConfig.of("", one).equals(SchemaValidationConfig.of("", other));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
