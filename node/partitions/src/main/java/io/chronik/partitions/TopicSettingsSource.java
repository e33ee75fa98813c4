package io.chronik.partitions;

import io.chronik.log.config.LogSettings;
import io.chronik.metadata.ClusterImage;

/// The effective configs of a topic, after all defaults and overrides.
public interface TopicSettingsSource {
    LogSettings logSettings(ClusterImage image, String topic);

    int minInSyncReplicas(ClusterImage image, String topic);
}
