package io.chronik.tiers.owner;

import java.util.Optional;

/// Follows the heartbeats of the cluster that this one was recovered from. If the recovered directories were only a
/// copy, both clusters have the same claim, and this one must not write. Not thread-safe.
public final class OriginalCluster {
    private Optional<Heartbeat> last = Optional.empty();
    private long changedMs;
    private boolean hasWritten;

    public enum State {
        UNKNOWN,
        ALIVE,
        GONE
    }

    /// An original that was seen alive stays so, or its next restart would hand the store to the copy.
    ///
    /// @param nowMs a monotonic time
    public State onRead(Optional<Heartbeat> heartbeat, int ownRecoveries, long nowMs) {
        Optional<Heartbeat> ofOriginal = heartbeat.filter(beat -> beat.recoveries() != ownRecoveries);
        if (ofOriginal.isPresent() && !ofOriginal.equals(last)) {
            hasWritten |= last.isPresent();
            last = ofOriginal;
            changedMs = nowMs;
        }
        if (hasWritten) return State.ALIVE;
        return ofOriginal.isEmpty() || nowMs - changedMs >= ofOriginal.get().patienceMs() ? State.GONE : State.UNKNOWN;
    }
}
