package io.chronik.kubernetes;

import java.util.List;

/// What the rollout waits for, and since when. Thread-safe.
final class RolloutStatus {
    /// Restarts and small drains end sooner.
    private static final long WARN_AFTER_MS = 15 * 60_000;

    private String obstacle = "";
    private long sinceMs;

    /// `current` is empty if nothing waits. Returns whether it is a new obstacle.
    synchronized boolean update(String current, long nowMs) {
        if (current.equals(obstacle)) return false;
        obstacle = current;
        sinceMs = nowMs;
        return !current.isEmpty();
    }

    synchronized List<String> findings(long nowMs) {
        if (obstacle.isEmpty() || nowMs - sinceMs < WARN_AFTER_MS) return List.of();
        return List.of("changes of the Helm release have been blocked for " + (nowMs - sinceMs) / 60_000 + " minutes: "
                + obstacle);
    }
}
