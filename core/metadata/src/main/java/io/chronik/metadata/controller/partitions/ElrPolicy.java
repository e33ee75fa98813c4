package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.election.Elr;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;

/// Decides when the replicas that leave an ISR stay eligible: while it is smaller than `min.insync.replicas`.
/// Safety does not depend on the leader having the same value; see [Elr]. Used for one decision.
public final class ElrPolicy {
    private final boolean enabled;
    private final EffectiveConfig configs;
    private final Map<String, Integer> minInSync = new HashMap<>();

    public ElrPolicy(ClusterImage image, EffectiveConfig configs) {
        this.enabled = isEnabled(image);
        this.configs = configs;
    }

    public static boolean isEnabled(ClusterImage image) {
        return MetadataVersions.finalized(image) >= MetadataVersions.ELIGIBLE_LEADERS;
    }

    Elr after(TopicImage topic, PartitionImage before, List<Integer> isr) {
        return !enabled || isr.size() >= required(topic, before) ? Elr.NONE : before.outside(isr);
    }

    /// How many ISR members `acks=all` needs.
    public int required(TopicImage topic, PartitionImage state) {
        int configured = minInSync.computeIfAbsent(
                topic.name(),
                name -> Integer.parseInt(configs.topicValue(name, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                        .orElse("1")
                        .strip()));
        return Math.min(configured, Reassignments.original(state).size());
    }
}
