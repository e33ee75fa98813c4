package io.chronik.iceberg.state;

import io.chronik.sql.copies.plan.LeaderLog;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// How far a table has its topic.
///
/// @param positions by partition
/// @param missedMs when offsets were last found to be missed
public record Progress(Map<Integer, Position> positions, long missedOffsets, long missedMs) {
    public static final Progress NONE = new Progress(Map.of(), 0, 0);

    /// A table begins with all partitions at once, so one that it does not know afterwards has been added.
    public boolean hasBegun() {
        return !positions.isEmpty();
    }

    public Position of(LeaderLog log) {
        return positions.getOrDefault(log.partition(), hasBegun() ? Position.ADDED : Position.startOf(log));
    }

    /// Where reading goes on in these logs.
    ///
    /// @param needsAll whether a missed record could leave a wrong row
    /// @throws TableStopped if a log does not continue the table
    public Progress following(Collection<LeaderLog> logs, boolean needsAll, long nowMs) {
        requireContinuedBy(logs);
        Map<Integer, Position> next = new TreeMap<>(positions);
        long missed = 0;
        for (LeaderLog log : logs) {
            Position position = of(log);
            missed += position.missedIn(log);
            if (needsAll && missed > 0)
                throw TableStopped.diverged(
                        "records of partition " + log.partition() + " from offset " + position.endOffset()
                                + " on were deleted or compacted before the table had them, so it may lack updates and deletes");
            next.put(log.partition(), position.skippingMissed(log));
        }
        return new Progress(next, missedOffsets + missed, missed > 0 ? nowMs : missedMs);
    }

    public void requireContinuedBy(Collection<LeaderLog> logs) {
        for (LeaderLog log : logs) {
            if (of(log).isAheadOf(log))
                throw TableStopped.diverged("the table is ahead of the log: partition " + log.partition()
                        + " was truncated or restored after the table had read it up to offset " + of(log).endOffset());
        }
    }

    public Progress with(Map<Integer, Position> advanced) {
        Map<Integer, Position> next = new TreeMap<>(positions);
        next.putAll(advanced);
        return new Progress(next, missedOffsets, missedMs);
    }

    public long lagIn(Collection<LeaderLog> logs) {
        return logs.stream().mapToLong(log -> of(log).lagIn(log)).sum();
    }

    /// As in `0:123,1:456`.
    public String endOffsets() {
        return new TreeMap<>(positions)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + entry.getValue().endOffset())
                        .collect(Collectors.joining(","));
    }
}
