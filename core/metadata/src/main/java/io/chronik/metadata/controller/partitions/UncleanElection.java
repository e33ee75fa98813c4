package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.controller.ControllerSettings;
import java.util.function.Predicate;
import org.apache.kafka.common.config.TopicConfig;

/// Tells which topics have `unclean.leader.election.enable` set, and so prefer losing acknowledged records to
/// having no leader.
public final class UncleanElection {
    private UncleanElection() {}

    public static Predicate<TopicImage> allowed(
            ConfigCatalog catalog, ClusterImage image, ControllerSettings settings) {
        EffectiveConfig configs = settings.effective(catalog, image);
        return topic -> configs.topicValue(topic.name(), TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG)
                .map("true"::equalsIgnoreCase)
                .orElse(false);
    }
}
