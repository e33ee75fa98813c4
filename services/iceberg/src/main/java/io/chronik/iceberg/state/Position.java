package io.chronik.iceberg.state;

import io.chronik.api.history.Fate;
import io.chronik.api.history.LogPosition;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// How far a table has a partition, and what identifies the log that it was read from.
///
/// @param originOffset the last offset below the high watermark then. Markers up to there decided the transactions.
/// @param originEpoch the leader epoch of that offset, or -1
/// @param last the last record that was read. A restored log can repeat offsets and epochs with other records.
/// @param compactedEnd below this offset, compaction and skips preceded the table or have been counted
public record Position(
        long endOffset, long originOffset, int originEpoch, Optional<Fingerprint> last, long compactedEnd) {
    /// The position of a partition that is younger than the table, which needs all its records.
    static final Position ADDED = new Position(0, -1, -1, Optional.empty(), 0);

    // As an `originOffset`, either is ahead of every log.
    private static final long DIVERGED = Long.MAX_VALUE;
    private static final long TRUNCATED = Long.MAX_VALUE - 1;

    public record Fingerprint(long offset, int crc32c) {}

    /// Where a new table begins to read a partition.
    public static Position startOf(LeaderLog log) {
        return new Position(log.startOffset(), -1, -1, Optional.empty(), log.highWatermark());
    }

    /// Whether the log has lost records that the table has. A restored copy of the data directories can be shorter
    /// within the same leader epoch, which [Fate] takes for an outdated response.
    public boolean isAheadOf(LeaderLog log) {
        return originOffset >= log.highWatermark() || divergenceIn(log).isPresent();
    }

    /// The offset from which the log has other records, if the leader epochs show one.
    OptionalLong divergenceIn(LeaderLog log) {
        if (isDiverged() || originEpoch == LogPosition.NO_EPOCH) return OptionalLong.empty();
        return switch (log.fateOf(originOffset + 1, originEpoch, endOffset, 0)) {
            // A table keeps its rows whatever the log removes.
            case Fate.Continues _, Fate.Removed _, Fate.Renamed _ -> OptionalLong.empty();
            case Fate.Diverged(LogPosition at) -> OptionalLong.of(at.offset());
            case Fate.OtherTopic _ -> OptionalLong.of(log.startOffset());
        };
    }

    /// Remembers a truncation that the leader epochs show, because a restore hides them.
    Position noting(LeaderLog log) {
        return !isStopped() && divergenceIn(log).isPresent()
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
        int known = log.facts().leader().epochAt(restoredEnd);
        int epoch = known == LogPosition.NO_EPOCH ? log.leaderEpoch() : known;
        return restoredEnd >= log.startOffset()
                && Math.round((double) (epoch - originEpoch) / RecoveryPlanner.EPOCH_SKIP) == 1;
    }

    /// How many offsets were deleted, compacted or skipped before the table had them.
    public long missedIn(LeaderLog log) {
        long start = Math.max(endOffset, log.startOffset());
        long compacted = Math.max(0, log.cleanEndOffset() - Math.max(start, compactedEnd));
        long skipped = unreadSkips(log).stream()
                .mapToLong(skip -> skip.toOffset() - skip.fromOffset())
                .sum();
        return start - endOffset + compacted + skipped;
    }

    private List<Fate.Range> unreadSkips(LeaderLog log) {
        return skipsIn(log, Math.max(Math.max(endOffset, compactedEnd), log.cleanEndOffset()));
    }

    /// The damaged ranges that the log has given up, from `startOffset` on.
    static List<Fate.Range> skipsIn(LeaderLog log, long startOffset) {
        return switch (log.fateOf(log.highWatermark(), LogPosition.NO_EPOCH, startOffset, 0)) {
            case Fate.Removed removed -> removed.skipped();
            case Fate.Continues _, Fate.Diverged _, Fate.Renamed _, Fate.OtherTopic _ -> List.of();
        };
    }

    static long endOf(List<Fate.Range> skips) {
        return skips.stream().mapToLong(Fate.Range::toOffset).max().orElse(0);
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
                        Math.max(Math.max(compactedEnd, log.cleanEndOffset()), endOf(unreadSkips(log))));
    }

    /// The last record that was read, unless the log has removed it or may have aborted it in a skip.
    public Optional<Fingerprint> lastIn(LeaderLog log) {
        return last.filter(record -> record.offset() >= log.startOffset()
                && skipsIn(log, record.offset()).isEmpty());
    }

    public long lagIn(LeaderLog log) {
        return Math.max(0, log.stableOffset() - Math.max(endOffset, log.startOffset()));
    }

    public Position advanced(LeaderLog log, long newEndOffset, Optional<Fingerprint> newLast) {
        LogPosition origin = log.facts().positionAt(log.highWatermark());
        return new Position(
                newEndOffset, origin.offset() - 1, origin.leaderEpoch(), newLast.or(() -> last), compactedEnd);
    }
}
