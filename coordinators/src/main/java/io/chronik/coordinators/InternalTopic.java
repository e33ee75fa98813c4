package io.chronik.coordinators;

import java.util.Map;

/// The topic in which a coordinator keeps its state, and how it is created.
///
/// @param level that the cluster has to be at ([MetadataVersions][io.chronik.metadata.MetadataVersions]) before it
/// serves
public record InternalTopic(
        String name, int partitionCount, short replicationFactor, Map<String, String> configs, short level) {
    public InternalTopic {
        configs = Map.copyOf(configs);
    }
}
