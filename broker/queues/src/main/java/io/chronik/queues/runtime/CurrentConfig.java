package io.chronik.queues.runtime;

import io.chronik.metadata.ClusterImage;
import java.util.function.Function;
import java.util.function.Supplier;

/// A [QueueConfig] that follows the metadata, and is computed again only when that may have changed it. It belongs to
/// one lane.
public final class CurrentConfig {
    private final Function<ClusterImage, QueueConfig> source;
    private final Supplier<ClusterImage> image;
    private Object configs;
    private Object features;
    private QueueConfig config;

    CurrentConfig(RuntimeContext context, String groupId, String topic) {
        this.source = latest -> context.configs().of(latest, groupId, topic);
        this.image = context.partitions()::image;
        ClusterImage now = image.get();
        this.configs = now.configs();
        this.features = now.features();
        this.config = source.apply(now);
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged part of the image is the same object.
    public QueueConfig get() {
        ClusterImage now = image.get();
        if (now.configs() != configs || now.features() != features) {
            configs = now.configs();
            features = now.features();
            config = source.apply(now);
        }
        return config;
    }
}
