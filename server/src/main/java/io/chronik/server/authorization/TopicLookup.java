package io.chronik.server.authorization;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// What the table looks up besides rights: which topic an id stands for, and whether asking for a topic creates it.
public record TopicLookup(Supplier<ClusterImage> image, boolean autoCreate) {
    /// Null when this node knows no topic with that id.
    public @Nullable String topicName(Uuid id) {
        return image.get().topic(id).map(TopicImage::name).orElse(null);
    }

    public boolean hasTopic(String name) {
        return image.get().topicsByName().containsKey(name);
    }
}
