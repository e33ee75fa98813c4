package io.chronik.metadata.config;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;

/// Every setting that exists, by kind of resource (TOPIC, GROUP, BROKER, CLIENT_METRICS).
public interface ConfigCatalog {
    Optional<ConfigKey> find(ConfigResource.Type type, String name);

    /// The documented keys of a kind, sorted by name.
    Collection<ConfigKey> keys(ConfigResource.Type type);

    /// The keys that Kafka accepts but does not document, sorted by name. They are described only where they are set.
    default Collection<ConfigKey> internalKeys(ConfigResource.Type type) {
        return List.of();
    }

    /// Why `value` cannot be set, in a sentence for the client; empty when it can (INVALID_CONFIG otherwise).
    /// Unknown names are a problem too.
    Optional<String> problem(ConfigResource.Type type, String name, String value);

    /// Applies every feature's [TopicConfigRule].
    default void checkTopic(String topic, Map<String, String> own) {}
}
