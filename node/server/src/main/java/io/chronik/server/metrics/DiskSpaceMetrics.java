package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricCollector;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.log.space.DiskSpace;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The space of the data directory's file system. A stalled disk has no samples, and blocks one thread at most.
final class DiskSpaceMetrics implements MetricCollector {
    private static final long TIMEOUT_MS = 1_000;

    private final Supplier<DiskSpace.Usage> disk;
    private @Nullable CompletableFuture<DiskSpace.Usage> reading;

    DiskSpaceMetrics(Supplier<DiskSpace.Usage> disk) {
        this.disk = disk;
    }

    @Override
    public void collect(MetricFamilies families) {
        Family free =
                families.localGauge("chronik_disk_free_bytes", "Usable space on the data directory's file system.");
        Family size = families.localGauge("chronik_disk_size_bytes", "Size of the data directory's file system.");
        read().ifPresent(usage -> {
            free.add(usage.usableBytes());
            size.add(usage.totalBytes());
        });
    }

    private synchronized Optional<DiskSpace.Usage> read() {
        if (reading == null || reading.isDone())
            reading = CompletableFuture.supplyAsync(
                    disk, Thread.ofPlatform().daemon().name("chronik-disk-space")::start);
        return reading.thenApply(Optional::of)
                .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> Optional.empty())
                .join();
    }
}
