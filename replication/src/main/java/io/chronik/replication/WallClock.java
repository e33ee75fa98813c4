package io.chronik.replication;

/// Wall-clock time, for record timestamps and retention only.
@FunctionalInterface
public interface WallClock {
    /// Milliseconds since the epoch.
    long nowMs();

    /// The same for what is deleted when it is old, which can't be taken back: see [RetentionClock].
    default long retentionNowMs() {
        return nowMs();
    }
}
