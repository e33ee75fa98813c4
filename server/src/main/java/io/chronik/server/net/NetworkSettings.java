package io.chronik.server.net;

import java.util.Map;

/// What a peer may take of this process. Times in milliseconds, sizes in bytes.
///
/// @param maxRequestBytes longest frame (`socket.request.max.bytes`)
/// @param maxOtherRequestBytes longest frame of any request but Produce: their arrays become objects several times
///     as large, and no ordinary client comes near it
/// @param maxConnections over all listeners (`max.connections`); more are closed at once
/// @param maxConnectionsPerIp `max.connections.per.ip`, `max.connections.per.ip.overrides`
/// @param idleMs a connection without traffic and without an open request is closed (`connections.max.idle.ms`)
/// @param frameMs a frame that has begun must be complete by then
/// @param maxInFlight requests of one connection whose replies are not yet sent; reading pauses beyond
/// @param requestMemoryBytes frames of all connections together; reading pauses beyond
/// @param sendBufferHighBytes reply bytes waiting for one slow reader; reading pauses beyond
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
    private static final long MAX_INTRODUCTION_MS = 10_000;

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

    /// How long a peer may take to say who it is: as long as one frame, and never more than ten seconds.
    public long authenticationTimeoutMs() {
        return Math.min(MAX_INTRODUCTION_MS, frameMs);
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
