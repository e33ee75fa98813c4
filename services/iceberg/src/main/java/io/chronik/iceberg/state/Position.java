package io.chronik.iceberg.state;

import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.Optional;

/// How far a table has a partition, and what identifies the log that it was read from.
///
/// @param originOffset the last offset below the high watermark then. Markers up to there decided the transactions.
/// @param originEpoch the leader epoch of that offset, or -1
/// @param last the last record that was read. A restored log can repeat offsets and epochs with other records.
/// @param compactedEnd below this offset, compaction preceded the table or has been counted
public record Position(
        long endOffset, long originOffset, int originEpoch, Optional<Fingerprint> last, long compactedEnd) {
    /// Of a partition that is younger than the table, which needs all its records.
    static final Position ADDED = new Position(0, -1, -1, Optional.empty(), 0);

    // As an `originOffset`, either is ahead of every log.
    private static final long DIVERGED = Long.MAX_VALUE;
    private static final long TRUNCATED = Long.MAX_VALUE - 1;

    public record Fingerprint(long offset, int crc32c) {}

    /// Where a new table begins to read a partition.
    public static Position startOf(LeaderLog log) {
        return new Position(log.startOffset(), -1, -1, Optional.empty(), log.highWatermark());
    }

    /// Whether the log has lost records that the table has. What replaces them has a later epoch, while compaction can
    /// make an offset seem to have an earlier one.
    public boolean isAheadOf(LeaderLog log) {
        return originOffset >= log.highWatermark() || isReplacedIn(log);
    }

    private boolean isReplacedIn(LeaderLog log) {
        return originEpoch >= 0 && log.epochAt(originOffset) > originEpoch;
    }

    /// Remembers a truncation that the leader epochs show, because a restore hides them.
    Position noting(LeaderLog log) {
        return !isStopped() && isReplacedIn(log)
                ? new Position(endOffset, TRUNCATED, originEpoch, last, compactedEnd)
                : this;
    }

    boolean isStopped() {
        return originOffset >= TRUNCATED;
    }

    /// Ahead of every log, so that the table stays stopped when the record that showed it has gone.
    public Position diverged() {
        return new Position(endOffset, DIVERGED, originEpoch, last, compactedEnd);
    }

    boolean isDiverged() {
        return originOffset == DIVERGED;
    }

    /// The position in a log that has other records from `offset` on. Transactions that were open there are aborted,
    /// so the last record may be gone even if it is below that offset.
    Position cutAt(long offset) {
        return originOffset < offset && endOffset <= offset
                ? new Position(endOffset, originOffset, originEpoch, last, Math.min(compactedEnd, offset))
                : movedTo(Math.min(endOffset, offset));
    }

    Position movedTo(long offset) {
        return new Position(offset, offset - 1, -1, Optional.empty(), Math.min(compactedEnd, offset));
    }

    /// Whether exactly one restore lies between this position and the log, judging by the leader epochs that each
    /// skips.
    boolean isOneRestoreBefore(LeaderLog log, long restoredEnd) {
        int epoch = log.epochAt(restoredEnd) < 0 ? log.leaderEpoch() : log.epochAt(restoredEnd);
        return restoredEnd >= log.startOffset()
                && Math.round((double) (epoch - originEpoch) / RecoveryPlanner.EPOCH_SKIP) == 1;
    }

    /// How many offsets were deleted or compacted before the table had them.
    public long missedIn(LeaderLog log) {
        long start = Math.max(endOffset, log.startOffset());
        return start - endOffset + Math.max(0, log.cleanEndOffset() - Math.max(start, compactedEnd));
    }

    /// The position once those have been counted.
    public Position skippingMissed(LeaderLog log) {
        return missedIn(log) == 0
                ? this
                : new Position(
                        Math.max(endOffset, log.startOffset()),
                        originOffset,
                        originEpoch,
                        last,
                        Math.max(compactedEnd, log.cleanEndOffset()));
    }

    public long lagIn(LeaderLog log) {
        return Math.max(0, log.stableOffset() - Math.max(endOffset, log.startOffset()));
    }

    public Position advanced(LeaderLog log, long newEndOffset, Optional<Fingerprint> newLast) {
        long origin = log.highWatermark() - 1;
        return new Position(newEndOffset, origin, log.epochAt(origin), newLast.or(() -> last), compactedEnd);
    }
}
