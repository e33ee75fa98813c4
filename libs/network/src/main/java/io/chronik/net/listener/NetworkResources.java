package io.chronik.net.listener;

import io.chronik.net.NetworkMeter;
import io.chronik.net.NetworkSettings;
import io.chronik.net.frame.MemoryBudget;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/// The resources that all connections of a [SocketServer] share.
///
/// @param budget the request memory of authenticated connections
/// @param unauthenticatedBudget separate request memory, so that unauthenticated connections cannot block the
///     others
/// @param limits the connection counts
/// @param offLoop runs work that would take too long on an event loop
/// @param closedExternally whether a connection that ends now may have been shut down by the sentinel
record NetworkResources(
        NetworkSettings settings,
        NetworkMeter metrics,
        MemoryBudget budget,
        MemoryBudget unauthenticatedBudget,
        ConnectionLimits limits,
        UnauthenticatedConnections unauthenticated,
        Executor offLoop,
        BooleanSupplier closedExternally) {
    private static final int MAX_UNAUTHENTICATED = 2_000;
    private static final long MAX_UNAUTHENTICATED_BYTES = 16L * 1024 * 1024;

    NetworkResources(
            NetworkSettings settings, NetworkMeter metrics, Executor offLoop, BooleanSupplier closedExternally) {
        this(
                settings,
                metrics,
                new MemoryBudget(settings.requestMemoryBytes()),
                new MemoryBudget(Math.min(MAX_UNAUTHENTICATED_BYTES, settings.requestMemoryBytes())),
                new ConnectionLimits(settings.maxConnections(), settings.maxConnectionsPerIp()),
                // Always leave room for authenticated connections.
                new UnauthenticatedConnections(Math.clamp(settings.maxConnections() / 2, 1, MAX_UNAUTHENTICATED)),
                offLoop,
                closedExternally);
    }
}
