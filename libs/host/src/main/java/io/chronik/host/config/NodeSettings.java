package io.chronik.host.config;

import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.ListValue;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;

/// A node's static settings by their Kafka names. Every value has been validated, and unset names return their
/// defaults. Reading a name that does not exist is a bug.
public final class NodeSettings {
    private final KafkaConfigCatalog catalog;
    private final Map<String, String> set;
    private final Set<String> rejected;

    public NodeSettings(KafkaConfigCatalog catalog, Map<String, String> set) {
        this(catalog, set, Set.of());
    }

    /// Settings for use during validation: reading one of `rejected` throws [InvalidSettingRead].
    public NodeSettings(KafkaConfigCatalog catalog, Map<String, String> set, Set<String> rejected) {
        this.catalog = catalog;
        this.set = Collections.unmodifiableMap(new TreeMap<>(set));
        this.rejected = Set.copyOf(rejected);
    }

    /// Only the settings that were set, sorted. This is the STATIC_BROKER_CONFIG layer of DescribeConfigs.
    public Map<String, String> set() {
        return set;
    }

    /// These settings, overridden by those with the prefix `listener.name.NAME.` of one listener.
    public NodeSettings ofListener(String listener) {
        return under("listener.name." + listener.toLowerCase(Locale.ROOT) + ".");
    }

    /// These settings, overridden by those that start with `prefix`.
    public NodeSettings under(String prefix) {
        Map<String, String> merged = new TreeMap<>(set);
        set.forEach((name, value) -> {
            if (name.startsWith(prefix)) merged.put(name.substring(prefix.length()), value);
        });
        return new NodeSettings(catalog, merged, rejected);
    }

    public boolean isSet(String name) {
        requireAccepted(name);
        return set.containsKey(name);
    }

    public Optional<String> text(String name) {
        requireAccepted(name);
        String value = set.get(name);
        return Optional.ofNullable(value != null ? value.strip() : key(name).defaultValue());
    }

    public List<String> list(String name) {
        return ListValue.elements(text(name).orElse(""));
    }

    public int number(String name) {
        return Integer.parseInt(required(name));
    }

    public long longNumber(String name) {
        return Long.parseLong(required(name));
    }

    public boolean flag(String name) {
        return Boolean.parseBoolean(required(name));
    }

    private void requireAccepted(String name) {
        if (rejected.contains(name)) throw new InvalidSettingRead(name);
    }

    private String required(String name) {
        return text(name).orElseThrow(() -> new IllegalArgumentException(name + " has no value and no default"));
    }

    private ConfigKey key(String name) {
        return catalog.find(ConfigResource.Type.BROKER, name)
                .orElseThrow(() -> new IllegalArgumentException("no such setting: " + name));
    }
}
