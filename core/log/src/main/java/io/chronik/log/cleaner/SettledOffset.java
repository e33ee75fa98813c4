package io.chronik.log.cleaner;

/// Follows a log's compactions at a distance of `delete.retention.ms`, or up to twice that. A consumer that has read
/// a value from this replica then finds its tombstone on any other for that long. A restart begins the wait again.
public final class SettledOffset {
    private long settledOffset;
    private long pendingOffset;
    private long pendingSinceMs;

    /// Call it regularly, with the offset below which the log is compacted now.
    public long at(long compactedOffset, long deleteRetentionMs, long nowMs) {
        settledOffset = Math.min(settledOffset, compactedOffset);
        pendingOffset = Math.min(pendingOffset, compactedOffset);
        if (nowMs - pendingSinceMs >= deleteRetentionMs) settledOffset = pendingOffset;
        if (settledOffset == pendingOffset) {
            pendingOffset = compactedOffset;
            pendingSinceMs = nowMs;
        }
        return settledOffset;
    }
}
