package io.chronik.net;

import java.util.Map;

/// Limits on the resources that connections may use.
///
/// @param maxRequestBytes the largest frame (`socket.request.max.bytes`)
/// @param maxOtherRequestBytes the largest frame of any request except Produce. Their arrays are parsed into
///     objects several times as large, and no ordinary client comes near this limit
/// @param maxConnections across all listeners (`max.connections`); further connections are closed immediately
/// @param maxConnectionsPerIp `max.connections.per.ip` and `max.connections.per.ip.overrides`
/// @param idleMs when to close a connection that has no traffic and no open request (`connections.max.idle.ms`)
/// @param frameMs how long a frame may take to arrive once it has begun
/// @param maxInFlight reading pauses when a connection has this many unsent responses
/// @param requestMemoryBytes reading pauses when the frames of all connections take this much memory
/// @param sendBufferHighBytes reading pauses when this many response bytes wait for a slow reader
public record NetworkSettings(
        int maxRequestBytes,
        int maxOtherRequestBytes,
        int maxConnections,
        MaxConnectionsPerIp maxConnectionsPerIp,
        long idleMs,
        long frameMs,
        int maxInFlight,
        long requestMemoryBytes,
        int sendBufferHighBytes) {
    public static final int DEFAULT_MAX_REQUEST_BYTES = 104_857_600;
    private static final int MIB = 1024 * 1024;
    private static final long MAX_AUTHENTICATION_MS = 10_000;

    public NetworkSettings {
        if (maxRequestBytes < 1024 || maxOtherRequestBytes < 1024 || maxConnections < 1)
            throw new IllegalArgumentException("limits too small");
        if (idleMs < 1 || frameMs < 1 || maxInFlight < 1 || requestMemoryBytes < 1 || sendBufferHighBytes < 1024)
            throw new IllegalArgumentException("limits too small");
    }

    public static NetworkSettings defaults() {
        return new NetworkSettings(
                DEFAULT_MAX_REQUEST_BYTES,
                16 * MIB,
                10_000,
                new MaxConnectionsPerIp(Integer.MAX_VALUE, Map.of()),
                600_000,
                30_000,
                64,
                Math.max(32L * MIB, Runtime.getRuntime().maxMemory() / 4),
                128 * 1024);
    }

    /// How long a peer may take to authenticate: as long as for one frame, and at most ten seconds.
    public long authenticationTimeoutMs() {
        return Math.min(MAX_AUTHENTICATION_MS, frameMs);
    }

    public NetworkSettings withMaxRequestBytes(int bytes) {
        return new NetworkSettings(
                bytes,
                Math.min(bytes, maxOtherRequestBytes),
                maxConnections,
                maxConnectionsPerIp,
                idleMs,
                frameMs,
                maxInFlight,
                requestMemoryBytes,
                sendBufferHighBytes);
    }

    public NetworkSettings withConnections(int max, int maxPerIp) {
        return withConnections(max, new MaxConnectionsPerIp(maxPerIp, Map.of()));
    }

    public NetworkSettings withConnections(int max, MaxConnectionsPerIp maxPerIp) {
        return new NetworkSettings(
                maxRequestBytes,
                maxOtherRequestBytes,
                max,
                maxPerIp,
                idleMs,
                frameMs,
                maxInFlight,
                requestMemoryBytes,
                sendBufferHighBytes);
    }

    public NetworkSettings withTimes(long newIdleMs, long newFrameMs) {
        return new NetworkSettings(
                maxRequestBytes,
                maxOtherRequestBytes,
                maxConnections,
                maxConnectionsPerIp,
                newIdleMs,
                newFrameMs,
                maxInFlight,
                requestMemoryBytes,
                sendBufferHighBytes);
    }

    public NetworkSettings withMaxInFlight(int max) {
        return new NetworkSettings(
                maxRequestBytes,
                maxOtherRequestBytes,
                maxConnections,
                maxConnectionsPerIp,
                idleMs,
                frameMs,
                max,
                requestMemoryBytes,
                sendBufferHighBytes);
    }

    public NetworkSettings withRequestMemory(long bytes) {
        return new NetworkSettings(
                maxRequestBytes,
                maxOtherRequestBytes,
                maxConnections,
                maxConnectionsPerIp,
                idleMs,
                frameMs,
                maxInFlight,
                bytes,
                sendBufferHighBytes);
    }
}
