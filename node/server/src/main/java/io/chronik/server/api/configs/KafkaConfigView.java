package io.chronik.server.api.configs;

import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.EffectiveSetting;
import io.chronik.metadata.config.EffectiveSetting.Synonym;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.jspecify.annotations.Nullable;

/// Presents settings as Kafka's DescribeConfigs does. Tools compare these values and sources with what they want to
/// set, so any difference shows up there as drift. Nothing here changes which value is in effect.
final class KafkaConfigView {
    private KafkaConfigView() {}

    static EffectiveSetting ofBroker(EffectiveSetting setting) {
        ConfigKey key = setting.key();
        return new EffectiveSetting(key, canonical(key, setting.value()), setting.source(), setting.synonyms());
    }

    /// Broker settings are listed only from the first use of the primary name on. So a `retention.ms` that comes from
    /// `log.retention.hours` has that value, but no synonyms and the source DEFAULT_CONFIG.
    static EffectiveSetting ofTopic(EffectiveSetting setting) {
        ConfigKey key = setting.key();
        String value = canonical(key, setting.value());
        List<Synonym> synonyms = new ArrayList<>();
        boolean primarySeen = false;
        for (Synonym synonym : setting.synonyms()) {
            if (synonym.source() == ConfigSource.TOPIC_CONFIG || synonym.source() == ConfigSource.GROUP_CONFIG) {
                synonyms.add(new Synonym(synonym.name(), value, synonym.source()));
            } else {
                primarySeen |= synonym.name().equals(key.synonyms().getFirst());
                if (primarySeen) synonyms.add(synonym);
            }
        }
        ConfigSource source = synonyms.isEmpty()
                ? ConfigSource.DEFAULT_CONFIG
                : synonyms.getFirst().source();
        return new EffectiveSetting(key, value, source, synonyms);
    }

    /// The setting of a group, as for a topic, but a setting that has no broker setting lists its own default.
    static EffectiveSetting ofGroup(EffectiveSetting setting) {
        ConfigKey key = setting.key();
        EffectiveSetting shown = ofTopic(setting);
        if (!key.synonyms().isEmpty() || key.defaultValue() == null) return shown;
        List<Synonym> synonyms = new ArrayList<>(shown.synonyms());
        synonyms.add(new Synonym(key.name(), key.defaultValue(), ConfigSource.DEFAULT_CONFIG));
        return new EffectiveSetting(key, shown.value(), shown.source(), synonyms);
    }

    static EffectiveSetting ofSubscription(EffectiveSetting setting) {
        String value = canonical(setting.key(), setting.value());
        List<Synonym> synonyms = setting.synonyms().stream()
                .map(own -> new Synonym(own.name(), value, own.source()))
                .toList();
        return new EffectiveSetting(setting.key(), value, setting.source(), synonyms);
    }

    /// Parsed and printed again: `compact, delete` becomes `compact,delete`, and `.30` becomes `0.3`.
    private static @Nullable String canonical(ConfigKey key, @Nullable String value) {
        if (value == null || key.type() == ConfigDef.Type.CLASS || key.type() == ConfigDef.Type.PASSWORD) return value;
        try {
            return ConfigDef.convertToString(ConfigDef.parseType(key.name(), value, key.type()), key.type());
        } catch (ConfigException notOfItsType) { // The value of an ignored setting may never have been checked.
            return value;
        }
    }
}
