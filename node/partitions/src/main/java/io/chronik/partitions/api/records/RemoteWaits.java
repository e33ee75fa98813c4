package io.chronik.partitions.api.records;

import io.chronik.host.config.DynamicLong;
import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.ClusterImage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// How long requests wait for data from the object store. The settings are dynamic, and are read only when a request
/// has to wait.
///
/// @param fetchMs `remote.fetch.max.wait.ms`
/// @param listOffsetsMs `remote.list.offsets.request.timeout.ms`
public record RemoteWaits(LongSupplier fetchMs, LongSupplier listOffsetsMs) {
    public static final RemoteWaits DEFAULTS = new RemoteWaits(() -> 500, () -> 30_000);

    public static RemoteWaits of(Supplier<ClusterImage> image, NodeConfig node) {
        return new RemoteWaits(
                new DynamicLong("remote.fetch.max.wait.ms", image, node),
                new DynamicLong("remote.list.offsets.request.timeout.ms", image, node));
    }
}
