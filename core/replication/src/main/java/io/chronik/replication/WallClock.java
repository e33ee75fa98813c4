package io.chronik.replication;

/// Wall-clock time, for record timestamps and retention only.
@FunctionalInterface
public interface WallClock {
    /// Milliseconds since the epoch.
    long nowMs();

    /// The time for retention and compaction, whose deletions cannot be undone. In doubt, it is too early.
    default long retentionNowMs() {
        return nowMs();
    }

    /// Whether [#retentionNowMs] may be far behind, so that no deadline may be computed from it.
    default boolean isInDoubt() {
        return false;
    }
}
