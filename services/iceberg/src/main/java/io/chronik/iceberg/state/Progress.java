package io.chronik.iceberg.state;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// How far a table has its topic.
///
/// @param positions by partition
/// @param missedMs when offsets were last found to be missed
/// @param lineage empty in format 1
/// @param rewoundMs when a position last moved back, so that the table has rows which the log lacks
/// @param exactStarts by partition. From there on, an append table has one row for each committed record that it has
///     read, as it was decoded from the present log, and no other row. Empty in format 1.
public record Progress(
        Map<Integer, Position> positions,
        long missedOffsets,
        long missedMs,
        Optional<Lineage> lineage,
        Optional<Long> rewoundMs,
        Optional<Map<Integer, Long>> exactStarts) {
    public static final Progress NONE =
            new Progress(Map.of(), 0, 0, Optional.empty(), Optional.empty(), Optional.empty());

    /// A table begins with all partitions at once, so one that it does not know afterwards has been added.
    public boolean hasBegun() {
        return !positions.isEmpty();
    }

    public Position of(LeaderLog log) {
        return positions.getOrDefault(log.partition(), hasBegun() ? Position.ADDED : Position.startOf(log));
    }

    public long endOffsetOf(int partition) {
        return positions.getOrDefault(partition, Position.ADDED).endOffset();
    }

    /// Follows a restore, if there was one, and records the origin. The result needs format 2.
    public Progress in(LogOrigin origin, Collection<LeaderLog> logs) {
        if (lineage.isPresent()) return lineage.get().follow(this, origin, logs);
        Lineage first = Lineage.of(origin, Map.of());
        if (origin.restore().isEmpty()) return with(first);
        LogOrigin.Restore restore = origin.restore().get();
        Map<Integer, Position> moved = new TreeMap<>();
        for (LeaderLog log : logs) {
            Position position = of(log);
            long end = restore.endOffset(log.partition());
            if (position.isAheadOf(log))
                moved.put(
                        log.partition(),
                        position.isOneRestoreBefore(log, end) ? position.cutAt(end) : position.diverged());
        }
        Progress next = movedTo(moved, restore.timeMs());
        int restored = restore.endOffsets().size();
        return logs.stream().filter(log -> log.partition() < restored).count() == restored ? next.with(first) : next;
    }

    /// The progress with the truncations that these logs show.
    public Progress noting(Collection<LeaderLog> logs) {
        Map<Integer, Position> next = new TreeMap<>(positions);
        logs.forEach(log -> next.computeIfPresent(log.partition(), (_, position) -> position.noting(log)));
        return with(next);
    }

    public Progress readAt(long nowMs) {
        return lineage.map(known -> with(known.readAt(Optional.of(nowMs)))).orElse(this);
    }

    Progress with(Lineage next) {
        return new Progress(positions, missedOffsets, missedMs, Optional.of(next), rewoundMs, exactStarts);
    }

    Progress movedTo(Map<Integer, Position> moved, long timeMs) {
        boolean rewinds =
                moved.entrySet().stream().anyMatch(each -> each.getValue().endOffset() < endOffsetOf(each.getKey()));
        Optional<Long> lastRewoundMs = rewinds ? Optional.of(timeMs) : rewoundMs;
        // Offsets below the former ends can be used again, and those below the new ends can have been skipped.
        return new Progress(
                        positions,
                        missedOffsets,
                        missedMs,
                        lineage,
                        lastRewoundMs,
                        Optional.of(exactStarts.orElse(Map.of())))
                .inexactBefore(Long.MAX_VALUE)
                .with(moved)
                .inexactBefore(Long.MAX_VALUE);
    }

    /// Records that rows below this offset, in any partition, may have been changed or deleted.
    public Progress inexactBefore(long offset) {
        if (exactStarts.isEmpty()) return this;
        Map<Integer, Long> starts = new TreeMap<>();
        positions.forEach((partition, position) -> starts.put(
                partition, Math.max(exactStart(partition, position), Math.min(offset, position.endOffset()))));
        return new Progress(positions, missedOffsets, missedMs, lineage, rewoundMs, Optional.of(starts));
    }

    /// The offsets for which an append table has exactly the committed records of this log. It can be empty.
    public PartitionRange exactRangeIn(LeaderLog log) {
        Position position = of(log);
        // An older state of the log, as a restore brings back, can have an earlier epoch at the origin.
        boolean isSameLog = log.cleanEndOffset() < 0
                && !position.isAheadOf(log)
                && log.facts().leader().epochAt(position.originOffset()) >= position.originEpoch();
        // The table keeps the rows of skipped records, and of transactions that a skip has aborted.
        long skipsEnd = Position.endOf(Position.skipsIn(log, 0));
        return new PartitionRange(log.partition(), 0, isSameLog ? position.endOffset() : 0)
                .from(Math.max(Math.max(log.startOffset(), skipsEnd), exactStart(log.partition(), position)));
    }

    private long exactStart(int partition, Position position) {
        return exactStarts.orElse(Map.of()).getOrDefault(partition, position.endOffset());
    }

    /// Whether a table that is built from these logs would get every record that this one has read.
    public boolean canBeReadAgainFrom(Collection<LeaderLog> logs) {
        return rewoundMs.isEmpty()
                && logs.size() >= positions.size()
                && logs.stream()
                        .allMatch(
                                log -> log.startOffset() == 0 && log.cleanEndOffset() <= 0 && !of(log).isAheadOf(log));
    }

    /// Where reading goes on in these logs.
    ///
    /// @param needsAll whether a missed record could leave a wrong row
    /// @throws TableStopped if a log does not continue the table
    public Progress following(Collection<LeaderLog> logs, boolean needsAll, long nowMs) {
        requireContinuedBy(logs);
        Map<Integer, Position> next = new TreeMap<>(positions);
        Map<Integer, Long> starts = new TreeMap<>(exactStarts.orElse(Map.of()));
        long missed = 0;
        for (LeaderLog log : logs) {
            Position position = of(log);
            missed += position.missedIn(log);
            if (needsAll && missed > 0)
                throw TableStopped.resumable(
                        "records of partition " + log.partition() + " from offset " + position.endOffset()
                                + " on were deleted, compacted or skipped before the table had them, so it may lack updates and deletes");
            next.put(log.partition(), position.skippingMissed(log));
            // Another replica can still have the records that this one has compacted or deleted.
            long missedEnd =
                    log.cleanEndOffset() >= 0 ? Long.MAX_VALUE : position.missedIn(log) > 0 ? log.startOffset() : 0;
            starts.put(log.partition(), Math.max(exactStart(log.partition(), position), missedEnd));
        }
        return new Progress(
                next,
                missedOffsets + missed,
                missed > 0 ? nowMs : missedMs,
                lineage.map(known -> known.beganMs().isPresent()
                        ? known
                        : known.beginningAt(hasBegun() ? Map.of() : startOffsets(logs), nowMs)),
                rewoundMs,
                lineage.isPresent() || exactStarts.isPresent() ? Optional.of(starts) : Optional.empty());
    }

    static Map<Integer, Long> startOffsets(Collection<LeaderLog> logs) {
        return logs.stream().collect(Collectors.toMap(LeaderLog::partition, LeaderLog::startOffset));
    }

    /// See [Lineage#firstOffsets].
    Map<Integer, Long> firstOffsets() {
        return lineage.map(Lineage::firstOffsets).orElse(Map.of());
    }

    /// Counts the offsets that a restore has brought back below the table's first, unless it is going to read them.
    Progress countingOlderIn(LeaderLog log, long nowMs) {
        Map<Integer, Long> firsts = new TreeMap<>(firstOffsets());
        long first = firsts.getOrDefault(log.partition(), 0L);
        if (first <= log.startOffset()) return this;
        firsts.put(log.partition(), log.startOffset());
        long missed = Math.max(0, Math.min(first, of(log).endOffset()) - log.startOffset());
        return new Progress(
                positions,
                missedOffsets + missed,
                missed > 0 ? nowMs : missedMs,
                lineage.map(known -> known.beginningAt(firsts, nowMs)),
                rewoundMs,
                exactStarts);
    }

    public void requireContinuedBy(Collection<LeaderLog> logs) {
        for (LeaderLog log : logs) {
            if (of(log).isAheadOf(log))
                throw TableStopped.resumable("the table is ahead of the log: partition " + log.partition()
                        + " was truncated or restored after the table had read it up to offset " + of(log).endOffset());
        }
    }

    public Progress with(Map<Integer, Position> advanced) {
        Map<Integer, Position> next = new TreeMap<>(positions);
        next.putAll(advanced);
        return new Progress(next, missedOffsets, missedMs, lineage, rewoundMs, exactStarts);
    }

    public long lagIn(Collection<LeaderLog> logs) {
        return logs.stream().mapToLong(log -> of(log).lagIn(log)).sum();
    }

    /// The end offsets by partition, from 0 on.
    public List<Long> endOffsetList() {
        return IntStream.rangeClosed(0, positions.keySet().stream().reduce(0, Math::max))
                .mapToObj(this::endOffsetOf)
                .toList();
    }

    /// The end offsets, as in `0:123,1:456`.
    public String endOffsets() {
        return new TreeMap<>(positions)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + entry.getValue().endOffset())
                        .collect(Collectors.joining(","));
    }
}
