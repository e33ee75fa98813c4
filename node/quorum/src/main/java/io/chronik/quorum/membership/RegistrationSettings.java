package io.chronik.quorum.membership;

import io.chronik.metadata.NodeImage;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The fields of a node's registration, and the timing of its heartbeats.
///
/// @param incarnation a new id for each start
/// @param endpoints all its listeners, including the internal one
/// @param recoveredIndex the end of the metadata log as found on disk, before anything was fetched. It lets the
///     controller detect a disk that was rolled back
/// @param cleanEpoch the registration whose clean shutdown the disk has recorded, or -1
public record RegistrationSettings(
        int nodeId,
        String clusterId,
        Uuid directoryId,
        Uuid incarnation,
        List<NodeImage.Endpoint> endpoints,
        @Nullable String rack,
        long recoveredIndex,
        long cleanEpoch,
        long heartbeatMs,
        long sessionTimeoutMs) {
    public RegistrationSettings {
        endpoints = List.copyOf(endpoints);
    }
}
