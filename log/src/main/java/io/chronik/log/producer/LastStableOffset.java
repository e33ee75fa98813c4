package io.chronik.log.producer;

/// Where readers of committed records have to stop (exclusive), and the time since when a transaction keeps them there;
/// -1 when none does.
public record LastStableOffset(long offset, long blockedSinceMs) {
    static final long NOT_BLOCKED = -1;

    /// By a transaction, rather than by the high watermark.
    public boolean isBlocked() {
        return blockedSinceMs != NOT_BLOCKED;
    }
}
