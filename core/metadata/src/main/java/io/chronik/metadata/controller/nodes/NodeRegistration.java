package io.chronik.metadata.controller.nodes;

import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// What a starting process reports to the controller: its node id, its disk and its addresses.
///
/// @param incarnationId a new id for each process
/// @param previousIndex the last metadata index on its disk before it contacted any other node, or [#UNKNOWN]
/// @param metadataVersions the metadata versions that its release supports
/// @param cleanEpoch the registration whose clean shutdown its disk has recorded, or [#UNKNOWN]
public record NodeRegistration(
        int nodeId,
        Uuid directoryId,
        Uuid incarnationId,
        List<NodeImage.Endpoint> endpoints,
        @Nullable String rack,
        long previousIndex,
        MetadataVersions.Supported metadataVersions,
        long cleanEpoch) {
    public static final long UNKNOWN = -1;

    public NodeRegistration {
        endpoints = List.copyOf(endpoints);
    }
}
