package io.chronik.metadata.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.memory.MemoryLimits;
import java.util.Map;
import java.util.Set;

/// The parts of the node's static configuration that the controller uses.
///
/// @param numPartitions the default for new topics
/// @param replicationFactor the default for new topics, or [#ALL_UP_TO_THREE]
/// @param brokerProperties all static settings by their Kafka names, from which topics inherit defaults
/// @param metadataVersions the metadata versions that this node can write
/// @param memory how much metadata clients may add
/// @param awaitedNodes see [Members#awaited]
public record ControllerSettings(
        int numPartitions,
        int replicationFactor,
        boolean topicDeletion,
        Map<String, String> brokerProperties,
        MetadataVersions metadataVersions,
        MemoryLimits memory,
        Set<Integer> awaitedNodes) {
    /// As many replicas as there are [Members], at most three.
    public static final int ALL_UP_TO_THREE = -1;

    private static final int NO_NODE = -1;
    private static final int MAX_DEFAULT_REPLICATION_FACTOR = 3;

    public ControllerSettings {
        brokerProperties = Map.copyOf(brokerProperties);
        awaitedNodes = Set.copyOf(awaitedNodes);
    }

    /// Settings without memory limits.
    public ControllerSettings(
            int numPartitions,
            int replicationFactor,
            boolean topicDeletion,
            Map<String, String> brokerProperties,
            MetadataVersions levels) {
        this(numPartitions, replicationFactor, topicDeletion, brokerProperties, levels, MemoryLimits.NONE, Set.of());
    }

    /// Settings without memory limits, and with the metadata versions of this release.
    public ControllerSettings(
            int numPartitions, int replicationFactor, boolean topicDeletion, Map<String, String> brokerProperties) {
        this(numPartitions, replicationFactor, topicDeletion, brokerProperties, MetadataVersions.OF_THIS_RELEASE);
    }

    public ControllerSettings with(MemoryLimits limits) {
        return new ControllerSettings(
                numPartitions,
                replicationFactor,
                topicDeletion,
                brokerProperties,
                metadataVersions,
                limits,
                awaitedNodes);
    }

    public ControllerSettings awaiting(Set<Integer> nodeIds) {
        return new ControllerSettings(
                numPartitions, replicationFactor, topicDeletion, brokerProperties, metadataVersions, memory, nodeIds);
    }

    public Members members(ClusterImage image) {
        return Members.of(image, awaitedNodes);
    }

    /// The replication factor of a topic that is created without one.
    public int defaultReplicationFactor(Members members) {
        return replicationFactor == ALL_UP_TO_THREE
                ? members.replicasUpTo(MAX_DEFAULT_REPLICATION_FACTOR)
                : replicationFactor;
    }

    /// The effective configs of topics. Per-node dynamic configs are left out.
    public EffectiveConfig effective(ConfigCatalog catalog, ClusterImage image) {
        return new EffectiveConfig(catalog, image, NO_NODE, brokerProperties);
    }

    public static ControllerSettings defaults() {
        return new ControllerSettings(1, ALL_UP_TO_THREE, true, Map.of());
    }
}
