package io.chronik.metadata.config;

import java.util.List;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.jspecify.annotations.Nullable;

/// The effective value of a setting, its source, and all values found for it in order of precedence. The values are
/// null if the setting is sensitive or has none.
public record EffectiveSetting(ConfigKey key, @Nullable String value, ConfigSource source, List<Synonym> synonyms) {
    public EffectiveSetting {
        synonyms = List.copyOf(synonyms);
    }

    /// This setting with `computed` in the place of the catalog's default, unless it is null or the setting is set.
    public EffectiveSetting withDefault(@Nullable String computed) {
        if (computed == null || source != ConfigSource.DEFAULT_CONFIG) return this;
        return new EffectiveSetting(key, computed, source, List.of(new Synonym(key.name(), computed, source)));
    }

    /// A value of the setting, or of a synonym in that synonym's unit, from one source.
    public record Synonym(String name, @Nullable String value, ConfigSource source) {}
}
