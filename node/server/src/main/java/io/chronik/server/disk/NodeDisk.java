package io.chronik.server.disk;

import io.chronik.api.extension.Extensions;
import io.chronik.base.Tags;
import io.chronik.log.space.DiskSpace;
import io.chronik.protocol.disk.DiskStatus.Disk;
import io.chronik.protocol.disk.DiskStatus.Forecast;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.server.feature.ClusterContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Samples this node's disk for the forecast, and measures what takes it when someone asks. Thread-safe.
public final class NodeDisk {
    private final ClusterContext cluster;
    private final DiskSpace space;

    // Owned by the sampler's thread.
    private final Headroom headroom;
    private final FillForecast samples = new FillForecast();

    private volatile Optional<Forecast> forecast = Optional.empty();
    private @Nullable CompletableFuture<Disk> measuring;

    private NodeDisk(ClusterContext cluster) {
        this.cluster = cluster;
        this.space = cluster.replicas().space();
        this.headroom = new Headroom(space);
    }

    /// Call in the install phase.
    public static void install(ClusterContext cluster) {
        NodeDisk disk = new NodeDisk(cluster);
        cluster.sampler().add(disk::sample);
        cluster.node().metrics().register(new DiskUseMetrics(disk.space, disk::measure, () -> disk.forecast));
        Extensions.serve(cluster, Tags.DISK_STATUS, () -> new DiskService(cluster, disk));
        Extensions.servePeers(
                cluster.apis(),
                Tags.PEER_DISK_STATUS,
                request -> new DiskService(cluster, disk).respondToPeer(request));
    }

    private void sample() {
        samples.onSample(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), headroom.measureBytes());
        forecast = samples.forecast();
    }

    /// Joins a measurement that is under way, so that a stalled disk blocks one thread at most.
    synchronized CompletableFuture<Disk> measure() {
        if (measuring == null || measuring.isDone())
            measuring = CompletableFuture.supplyAsync(
                    this::measureNow, Thread.ofPlatform().daemon().name("chronik-disk-use")::start);
        return measuring.copy();
    }

    private Disk measureNow() {
        long filesBytes = DataFiles.sizeBytes(cluster.node().config().storage().directory());
        Map<String, Long> topicBytes = new HashMap<>();
        for (ReadOnlyReplica replica : cluster.replicas().allReadOnly())
            topicBytes.merge(replica.id().topic(), replica.view().log().sizeBytes(), Long::sum);
        return new DiskBreakdown(space.report(), topicBytes, filesBytes).of(cluster.nodeId(), forecast);
    }
}
