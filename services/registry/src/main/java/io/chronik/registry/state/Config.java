package io.chronik.registry.state;

import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/// Settings, each as text. Metadata and rule sets are canonical JSON.
///
/// @param values iterates in the order of the keys
public record Config(Map<RegistrySetting, String> values) {
    public static final Config EMPTY = new Config(Map.of());

    public Config {
        Map<RegistrySetting, String> ordered = new EnumMap<>(RegistrySetting.class);
        ordered.putAll(values);
        ordered.values().removeIf(String::isEmpty);
        values = Collections.unmodifiableMap(ordered);
    }

    /// The value, or the empty string if it is not set.
    public String get(RegistrySetting key) {
        return values.getOrDefault(key, "");
    }

    /// Sets the given values. An empty string removes a setting.
    public Config with(Map<RegistrySetting, String> changes) {
        if (changes.isEmpty()) return this;
        Map<RegistrySetting, String> changed = new HashMap<>(values);
        changed.putAll(changes);
        return new Config(changed);
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    public CompatibilityLevel level() {
        String level = get(RegistrySetting.COMPATIBILITY_LEVEL);
        return level.isEmpty() ? CompatibilityLevel.BACKWARD : CompatibilityLevel.valueOf(level);
    }

    public boolean isLenient() {
        return get(RegistrySetting.COMPATIBILITY_POLICY).equals("LENIENT");
    }

    public boolean validatesNewSchemas() {
        return !get(RegistrySetting.VALIDATE_NEW_SCHEMAS).equals("false");
    }

    public boolean normalizes() {
        return Boolean.parseBoolean(get(RegistrySetting.NORMALIZE));
    }
}
