package io.chronik.tiers.copy;

import io.chronik.metadata.ClusterImage;

/// The settings in effect. The [Copier] asks again whenever the image's configs have changed.
public interface CopyConfig {
    CopySettings node(ClusterImage image);

    TopicCopySettings topic(ClusterImage image, String topic);
}
