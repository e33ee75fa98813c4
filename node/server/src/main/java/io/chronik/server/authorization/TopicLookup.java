package io.chronik.server.authorization;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// What permission checks need to know about topics: their names by id, whether they exist, and whether they are
/// created automatically.
public record TopicLookup(Supplier<ClusterImage> image, boolean autoCreate) {
    /// Null if this node knows no topic with that id.
    public @Nullable String topicName(Uuid id) {
        return image.get().topic(id).map(TopicImage::name).orElse(null);
    }

    public boolean hasTopic(String name) {
        return image.get().topicsByName().containsKey(name);
    }
}
