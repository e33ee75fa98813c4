package io.chronik.host.config;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The current value of a numeric setting of this node that can change while it runs. Thread-safe.
public record DynamicLong(String setting, Supplier<ClusterImage> image, NodeConfig node) implements LongSupplier {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();

    @Override
    public long getAsLong() {
        var effective = new EffectiveConfig(
                CATALOG, image.get(), node.nodeId(), node.settings().set());
        return Long.parseLong(effective.nodeValue(setting).orElseThrow().strip());
    }
}
