package io.chronik.server.wiring;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.TopicSettings;
import io.chronik.log.config.LogSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.partitions.TopicSettingsSource;

/// The effective settings of a topic, from this node's configuration and the cluster's overrides.
record NodeTopicSettings(NodeConfig config) implements TopicSettingsSource {
    @Override
    public LogSettings logSettings(ClusterImage image, String topic) {
        return TopicSettings.logSettings(image, topic, config);
    }

    @Override
    public int minInSyncReplicas(ClusterImage image, String topic) {
        return TopicSettings.of(image, topic, config).minInSyncReplicas();
    }
}
