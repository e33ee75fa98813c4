package io.chronik.protocol.balancing;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.Optional;

/// The topics that have fewer replicas or a lower `min.insync.replicas` than the cluster's default, sorted by name.
///
/// @param replicationFactor what those that lack replicas are to get
public record WeakTopics(int replicationFactor, List<Topic> topics) {
    public static final Extension<Request, WeakTopics> EXTENSION =
            new Extension<>(Tags.WEAK_TOPICS, "listing weak topics", Request.class, WeakTopics.class);

    public record Request() {}

    /// @param replicas of the partition that has the fewest
    /// @param minInSync the topic's own `min.insync.replicas`, if that is below the default
    /// @param isInSync whether each ISR is large enough for the default `min.insync.replicas`
    public record Topic(
            String name, int replicas, boolean lacksReplicas, Optional<Integer> minInSync, boolean isInSync) {}
}
