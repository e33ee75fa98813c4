package io.chronik.log.producer;

/// The last stable offset (LSO), below which `read_committed` consumers may read. `blockedSinceMs` is the start
/// time of the transaction that holds it back, or -1 if none does.
public record LastStableOffset(long offset, long blockedSinceMs) {
    static final long NOT_BLOCKED = -1;

    /// Whether a transaction holds the offset below the high watermark.
    public boolean isBlocked() {
        return blockedSinceMs != NOT_BLOCKED;
    }
}
