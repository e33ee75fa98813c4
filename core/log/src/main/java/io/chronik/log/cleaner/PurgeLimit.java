package io.chronik.log.cleaner;

/// What the other replicas of a log allow and want of its compactions (`docs/design/log.md`). To *purge* is to remove
/// a tombstone or a transaction marker whose delete horizon has passed.
///
/// @param agreedEndOffset every replica was compacted below it at least `delete.retention.ms` ago
/// @param fetchedEndOffset every replica that is still fetching has the log below it
/// @param wantedEndOffset the leader waits for this replica to be compacted below it
public record PurgeLimit(long agreedEndOffset, long fetchedEndOffset, long wantedEndOffset) {
    /// The limit for the only replica.
    public static final PurgeLimit UNLIMITED = new PurgeLimit(Long.MAX_VALUE, Long.MAX_VALUE, 0);

    public static final PurgeLimit NOTHING = new PurgeLimit(0, 0, 0);

    /// An absent replica is awaited for this many times `delete.retention.ms` after the delete horizon.
    private static final int PATIENCE = 6;

    /// Whether a tombstone or marker may go, whose effect is complete in a log that is compacted below `endOffset`.
    /// A negative horizon has overflowed in an earlier release.
    boolean allows(long endOffset, long horizonMs, long deleteRetentionMs, long nowMs) {
        if (horizonMs < 0 || nowMs < horizonMs) return false;
        boolean isOverdue = (nowMs - horizonMs) / PATIENCE >= deleteRetentionMs;
        return endOffset <= agreedEndOffset || (isOverdue && endOffset <= fetchedEndOffset);
    }
}
