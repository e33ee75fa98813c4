package io.chronik.metadata.config;

import java.util.Map;

/// A feature's check of how a topic's settings fit together. The feature names its class in `META-INF/services`. It
/// runs in the controller's decisions, so it must be pure.
public interface TopicConfigRule {
    /// `own` are the topic's own settings, each of which is valid by itself.
    ///
    /// @throws org.apache.kafka.common.errors.InvalidConfigurationException if they do not fit together
    void check(String topic, Map<String, String> own);
}
