package io.chronik.server.recovery;

import io.chronik.metadata.ClusterImage;
import java.util.List;

/// Brings the copies in the survivors' metadata up to date with the object store.
@FunctionalInterface
public interface StoreSurvey {
    /// @param warnings sentences for the report
    record Result(ClusterImage image, List<String> warnings) {}

    /// Blocks, and changes nothing in the store.
    Result survey(String clusterId, ClusterImage image);
}
