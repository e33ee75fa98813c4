package io.chronik.metadata;

import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.internals.Topic;

/// The topics that only nodes write to: Kafka's, and that of the schema registry.
public final class InternalTopics {
    /// Not `_schemas`, which an external registry may keep on this cluster.
    public static final String SCHEMAS = "__chronik_schemas";

    private InternalTopics() {}

    public static boolean contains(String topic) {
        return Topic.isInternal(topic) || SCHEMAS.equals(topic);
    }

    /// Rejects topic configs under which retention could delete schemas. `configs` are the topic's own.
    public static void checkConfigs(String topic, Map<String, String> configs) {
        String policy = configs.get(TopicConfig.CLEANUP_POLICY_CONFIG);
        if (topic.equals(SCHEMAS) && !TopicConfig.CLEANUP_POLICY_COMPACT.equals(policy)) {
            throw new InvalidConfigurationException(
                    "The topic " + SCHEMAS + " holds the schema registry, so it must have cleanup.policy=compact.");
        }
    }
}
