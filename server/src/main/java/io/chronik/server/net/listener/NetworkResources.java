package io.chronik.server.net.listener;

import io.chronik.server.net.NetworkMeter;
import io.chronik.server.net.NetworkSettings;
import io.chronik.server.net.frame.MemoryBudget;
import java.util.concurrent.Executor;

/// What all connections of a process share.
///
/// @param budget for the requests of those who are known
/// @param budgetOfStrangers for those of all others, so that nobody waits for them
/// @param limits of all connections
/// @param offLoop runs what would take too long on an event loop
record NetworkResources(
        NetworkSettings settings,
        NetworkMeter metrics,
        MemoryBudget budget,
        MemoryBudget budgetOfStrangers,
        ConnectionLimits limits,
        UnauthenticatedConnections strangers,
        Executor offLoop) {
    private static final int MAX_STRANGERS = 2_000;
    private static final long MAX_STRANGERS_BYTES = 16L * 1024 * 1024;

    NetworkResources(NetworkSettings settings, NetworkMeter metrics, Executor offLoop) {
        this(
                settings,
                metrics,
                new MemoryBudget(settings.requestMemoryBytes()),
                new MemoryBudget(Math.min(MAX_STRANGERS_BYTES, settings.requestMemoryBytes())),
                new ConnectionLimits(settings.maxConnections(), settings.maxConnectionsPerIp()),
                // There is always room for those who are known.
                new UnauthenticatedConnections(Math.clamp(settings.maxConnections() / 2, 1, MAX_STRANGERS)),
                offLoop);
    }
}
