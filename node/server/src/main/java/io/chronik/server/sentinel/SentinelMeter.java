package io.chronik.server.sentinel;

/// Receives the sentinel's metrics. Called on any thread.
public interface SentinelMeter {
    /// Whether a sentinel is monitoring this process.
    void onWatched(boolean watched);

    /// This process stalled for `silentMs`, and the sentinel closed that many client connections.
    void onStoodStill(long silentMs, long connections);
}
