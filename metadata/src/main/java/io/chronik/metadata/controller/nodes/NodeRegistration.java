package io.chronik.metadata.controller.nodes;

import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// What a starting process tells of itself: which node it is, on which disk, and where it is reached.
///
/// `incarnationId` is new for each process. `previousIndex` is the index up to which the disk had the metadata
/// before the process heard from anybody, or [#UNKNOWN]. `levels`: which commands its release knows.
public record NodeRegistration(
        int nodeId,
        Uuid directoryId,
        Uuid incarnationId,
        List<NodeImage.Endpoint> endpoints,
        @Nullable String rack,
        long previousIndex,
        MetadataVersions.Supported metadataVersions) {
    public static final long UNKNOWN = -1;

    /// Of this release.
    public NodeRegistration(
            int nodeId,
            Uuid directoryId,
            Uuid incarnationId,
            List<NodeImage.Endpoint> endpoints,
            @Nullable String rack,
            long previousIndex) {
        this(
                nodeId,
                directoryId,
                incarnationId,
                endpoints,
                rack,
                previousIndex,
                MetadataVersions.OF_THIS_RELEASE.supported());
    }

    public NodeRegistration {
        endpoints = List.copyOf(endpoints);
    }
}
