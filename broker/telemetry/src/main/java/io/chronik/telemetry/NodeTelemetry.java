package io.chronik.telemetry;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.host.config.NodeSettings;
import io.chronik.server.feature.ClusterContext;
import io.chronik.telemetry.inventory.ClientInventory;
import io.chronik.telemetry.inventory.TrafficObserver;
import io.chronik.telemetry.protocol.TelemetryApis;
import io.chronik.telemetry.protocol.TelemetrySettings;
import io.chronik.telemetry.view.ClientDirectory;
import io.chronik.telemetry.view.PrometheusExport;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Assembles the parts of this module on one node. Thread-safe.
final class NodeTelemetry implements AutoCloseable {
    /// A response waits for the pushes before it, and so do the later responses of its connection.
    private static final int MAX_WAITING_PUSHES = 64;

    private final ClusterContext cluster;
    private final ClientInventory inventory;
    private final TrafficObserver observer;
    private final Lazy<TelemetryApis> apis = new Lazy<>(this::newApis);

    /// One thread, which exists only while there is work. So a flood of pushes takes at most one core, and the
    /// memory of one payload.
    private final ThreadPoolExecutor decoder = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING_PUSHES),
            work -> Thread.ofPlatform().daemon().name("chronik-telemetry").unstarted(work));

    NodeTelemetry(ClusterContext cluster) {
        this.cluster = cluster;
        this.inventory = new ClientInventory(
                cluster.nodeId(), cluster.memory().pool(MemoryKind.CLIENTS), cluster.metadata()::image);
        this.observer =
                new TrafficObserver(inventory, System::nanoTime, cluster.node().guard());
    }

    private TelemetryApis newApis() {
        return new TelemetryApis(
                TelemetrySettings.of(settings()), cluster.metadata()::image, observer, decoder, System::nanoTime);
    }

    private NodeSettings settings() {
        return cluster.node().config().settings();
    }

    TrafficObserver observer() {
        return observer;
    }

    TelemetryApis apis() {
        return apis.get();
    }

    ClientDirectory directory() {
        return new ClientDirectory(cluster, inventory);
    }

    void export(MetricFamilies families) {
        new PrometheusExport(families, settings().number("chronik.telemetry.prometheus.max.series"))
                .add(inventory, apis.ifBuilt().map(TelemetryApis::pushCounts).orElse(Map.of()), System.nanoTime());
    }

    @Override
    public void close() {
        decoder.shutdown();
    }
}
