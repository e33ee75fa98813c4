package io.chronik.partitions.fetch;

import static java.util.Objects.requireNonNull;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// One topic of a [FetchSession], as the client names it: by `name` (`id` is ZERO_UUID) or by `id` (`name` is
/// empty). It remembers that the topic exists and that the client may read it, until [#reset]. Guarded by its
/// session.
final class SessionTopic {
    final String name;
    final Uuid id;
    final Map<Integer, SessionPartition> partitions = new HashMap<>();
    private final boolean byId;
    /// The topic that was found and authorized.
    private @Nullable Uuid resolvedId;
    /// Read by responses, outside the session's lock.
    private volatile String resolvedName;

    SessionTopic(String name, Uuid id, boolean byId) {
        this.name = name;
        this.id = id;
        this.byId = byId;
        this.resolvedName = name;
    }

    /// Finds and authorizes the topic, unless that has been done. A client that may not read a name does not learn
    /// whether it exists.
    Errors resolve(ClusterImage image, ReadPermissions permissions) {
        if (resolvedId != null) return Errors.NONE;
        Optional<TopicImage> found = byId ? image.topic(id) : image.topic(name);
        if (found.isEmpty() && byId) return Errors.UNKNOWN_TOPIC_ID;
        if (!permissions.test(found.map(TopicImage::name).orElse(name))) return Errors.TOPIC_AUTHORIZATION_FAILED;
        if (found.isEmpty()) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        resolvedId = found.get().id();
        resolvedName = found.get().name();
        return Errors.NONE;
    }

    /// The resolved topic. It must not be [stale][#isStaleIn] in `image`.
    TopicImage in(ClusterImage image) {
        return image.topic(resolvedId()).orElseThrow();
    }

    Uuid resolvedId() {
        return requireNonNull(resolvedId);
    }

    /// Whether the resolved topic has been deleted, or restored under another name.
    boolean isStaleIn(ClusterImage image) {
        if (resolvedId == null) return false;
        return image.topic(resolvedId)
                .filter(topic -> topic.name().equals(resolvedName))
                .isEmpty();
    }

    /// The name for metrics. Empty for an id that was never resolved.
    String resolvedName() {
        return resolvedName;
    }

    void reset() {
        resolvedId = null;
    }
}
