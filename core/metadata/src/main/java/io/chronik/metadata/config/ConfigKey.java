package io.chronik.metadata.config;

import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/// The definition of one setting.
///
/// @param synonyms the broker settings that provide a topic setting's default, in order of precedence. For
///     `retention.ms` they are log.retention.ms, log.retention.minutes and log.retention.hours
/// @param honoured false for Kafka settings that Chronik stores and describes, but otherwise ignores
public record ConfigKey(
        String name,
        ConfigDef.Type type,
        @Nullable String defaultValue,
        String documentation,
        List<String> synonyms,
        boolean readOnly,
        boolean sensitive,
        boolean honoured) {
    public ConfigKey {
        synonyms = List.copyOf(synonyms);
    }
}
