package io.chronik.coordinators;

import java.util.Map;

/// The topic in which a coordinator stores its state, and the settings that it is created with.
///
/// @param level the [metadata version][io.chronik.metadata.MetadataVersions] that the cluster needs before the
///     coordinator serves requests
public record InternalTopic(
        String name, int partitionCount, short replicationFactor, Map<String, String> configs, short level) {
    public InternalTopic {
        configs = Map.copyOf(configs);
    }
}
