package io.chronik.server.config;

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

/// What a node was started with, by Kafka's names, every value valid for its key; defaults where nothing was set.
/// Asking for a name that does not exist is a mistake in the program.
public final class NodeSettings {
    private final KafkaConfigCatalog catalog;
    private final Map<String, String> set;
    private final Set<String> refused;

    public NodeSettings(KafkaConfigCatalog catalog, Map<String, String> set) {
        this(catalog, set, Set.of());
    }

    /// While a configuration is checked: whoever asks for one of `refused` gets a [InvalidSettingRead].
    public NodeSettings(KafkaConfigCatalog catalog, Map<String, String> set, Set<String> refused) {
        this.catalog = catalog;
        this.set = Collections.unmodifiableMap(new TreeMap<>(set));
        this.refused = Set.copyOf(refused);
    }

    /// Only what was set, sorted: the layer STATIC_BROKER_CONFIG of DescribeConfigs.
    public Map<String, String> set() {
        return set;
    }

    /// The same, but what was set for one listener counts for it (`listener.name.NAME.`).
    public NodeSettings ofListener(String listener) {
        return under("listener.name." + listener.toLowerCase(Locale.ROOT) + ".");
    }

    /// The same, but what was set for `NAME` with `prefix` before it counts instead.
    public NodeSettings under(String prefix) {
        Map<String, String> merged = new TreeMap<>(set);
        set.forEach((name, value) -> {
            if (name.startsWith(prefix)) merged.put(name.substring(prefix.length()), value);
        });
        return new NodeSettings(catalog, merged, refused);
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
        if (refused.contains(name)) throw new InvalidSettingRead(name);
    }

    private String required(String name) {
        return text(name).orElseThrow(() -> new IllegalArgumentException(name + " has no value and no default"));
    }

    private ConfigKey key(String name) {
        return catalog.find(ConfigResource.Type.BROKER, name)
                .orElseThrow(() -> new IllegalArgumentException("no such setting: " + name));
    }
}
