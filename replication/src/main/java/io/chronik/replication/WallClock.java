package io.chronik.replication;

/// Wall-clock time, for record timestamps and retention only.
@FunctionalInterface
public interface WallClock {
    /// Milliseconds since the epoch.
    long nowMs();

    /// The time for retention and compaction, whose deletions cannot be undone. See [RetentionClock].
    default long retentionNowMs() {
        return nowMs();
    }
}
