package io.chronik.links.fetch;

/// Tells how long the gaps that a new mirror partition copies need no comparison. A source removes a tombstone no
/// sooner than `delete.retention.ms` after the values of its key, so a copy that began since has none of those. Pure.
final class FirstCopy {
    private final long startedMs;
    private boolean isSafe;
    private long lowestRetentionMs = Long.MAX_VALUE;

    FirstCopy(boolean startsEmpty, long nowMs) {
        this.startedMs = nowMs;
        this.isSafe = startsEmpty;
    }

    /// Half of the retention is left as a margin, and raising it brings no tombstone back.
    void onResponse(long deleteRetentionMs, long nowMs) {
        lowestRetentionMs = Math.min(lowestRetentionMs, deleteRetentionMs);
        isSafe &= nowMs - startedMs < lowestRetentionMs / 2;
    }

    /// The mirror has caught up, or may not hear of a lower retention.
    void end() {
        isSafe = false;
    }

    boolean isSafe() {
        return isSafe;
    }
}
