package io.chronik.iceberg.state;

import io.chronik.protocol.Failure;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/// Where a stopped table continues. In doubt, it repeats records rather than skip any.
///
/// @param effects sentences for the operator; empty if the log continues the table as it is
public record ResumePlan(Progress progress, List<String> effects) {
    private record Restart(long offset, String reason) {}

    /// @param logs of all partitions
    /// @param chosen the operator's offsets, by partition
    /// @param hasLast whether a log has the last record of a position
    public static ResumePlan of(
            TableState state,
            LogOrigin origin,
            Collection<LeaderLog> logs,
            Map<Integer, Long> chosen,
            BiPredicate<LeaderLog, Position> hasLast,
            long nowMs) {
        boolean isNewTopic = !state.isOfTopic(origin.topicId(), logs);
        Lineage lineage = state.progress()
                .lineage()
                .orElseGet(() ->
                        Lineage.of(new LogOrigin(state.topicId(), origin.clusterId(), Optional.empty()), Map.of()));
        Optional<LogOrigin.Restore> ofSameName =
                origin.restore().filter(restore -> isNewTopic && restore.isOfSameName());
        Optional<LogOrigin.Restore> own = ofSameName.filter(restore -> isOfOwnTopic(restore, state, logs, hasLast));
        Progress before = isNewTopic
                ? state.progress()
                        .with(lineage.leftFor(origin, state.progress().positions(), nowMs)
                                .beginningAt(
                                        own.isPresent() ? lineage.firstOffsets() : Progress.startOffsets(logs), nowMs))
                : state.progressIn(origin, logs, nowMs);
        Map<Integer, Position> moved = new TreeMap<>();
        if (isNewTopic) before.positions().keySet().forEach(partition -> moved.put(partition, Position.ADDED));
        Map<Integer, Long> unused = new TreeMap<>(chosen);
        List<String> effects = new ArrayList<>();
        // A key can be in several partitions.
        boolean readsAllAgain = state.source().isLatest()
                && logs.stream().anyMatch(log -> before.of(log).isAheadOf(log) && !chosen.containsKey(log.partition()));
        for (LeaderLog log : logs) {
            Position position = before.of(log);
            boolean hasStopped = isNewTopic || position.isAheadOf(log);
            if (hasStopped || readsAllAgain) {
                Long offset = hasStopped ? unused.remove(log.partition()) : null;
                long readEnd = lineage.readEndIn(log);
                boolean readsAgain = offset == null && state.source().isLatest();
                Restart restart;
                if (offset != null) restart = at(offset, log);
                else if (readsAgain)
                    restart = new Restart(
                            log.startOffset(), "the start of the log, so that each of its keys gets its latest record");
                else if (!isNewTopic) restart = afterTruncation(position, log);
                else if (readEnd > 0) restart = inUndeletedTopic(readEnd, log);
                else if (own.isPresent()) restart = inRestoredTopic(position, log, own.get());
                else if (ofSameName.isPresent())
                    restart = new Restart(
                            log.startOffset(),
                            "the start of the log, because the backup may be of another topic with this name. Records that the table already has are written again, unless you set --offset");
                else restart = new Restart(log.startOffset(), "the start of the new topic");
                effects.add("Partition " + log.partition() + " was read up to offset " + position.endOffset()
                        + ", and continues at " + restart.offset() + ", " + restart.reason() + ".");
                position = readsAgain ? Position.startOf(log) : position.movedTo(restart.offset());
                moved.put(log.partition(), position);
            }
            if (state.source().isLatest() && position.missedIn(log) > 0)
                effects.add(
                        "Partition " + log.partition() + " continues although " + position.missedIn(log)
                                + " offsets were deleted, compacted or skipped. Rows that they updated or deleted may stay as they are.");
        }
        if (!unused.isEmpty())
            throw new Failure("the partitions " + unused.keySet()
                    + " have not stopped the table, so their offsets cannot be set");
        Progress after = before.movedTo(moved, nowMs);
        for (LeaderLog log : logs) {
            if (moved.containsKey(log.partition())) after = after.countingOlderIn(log, nowMs);
        }
        long older = after.missedOffsets() - state.progress().missedOffsets();
        if (older > 0)
            effects.add(
                    "The log has " + older + " offsets again that were deleted before the table began. They are"
                            + " counted as missed. To add them, set --offset to the start of the log, which repeats the others.");
        return new ResumePlan(after.following(logs, false, nowMs), effects);
    }

    /// The backup must not have other records in place of the table's last ones. If the restore has not recorded
    /// the ids of its source, it must have those records, or at least not be older than the table's topic.
    private static boolean isOfOwnTopic(
            LogOrigin.Restore restore,
            TableState state,
            Collection<LeaderLog> logs,
            BiPredicate<LeaderLog, Position> hasLast) {
        Progress progress = state.progress();
        boolean isConfirmed = false;
        for (LeaderLog log : logs) {
            Position position = progress.of(log);
            if (position.lastIn(log)
                    .filter(last -> last.offset() < restore.endOffset(log.partition()))
                    .isEmpty()) continue;
            if (hasLast.test(log, position)) isConfirmed = true;
            else if (log.cleanEndOffset() < 0) return false;
        }
        if (!restore.sourceIds().isEmpty())
            return restore.sourceIds().stream().anyMatch(id -> state.isOfTopic(id, List.of()));
        return isConfirmed
                || progress.lineage()
                        .flatMap(Lineage::beganMs)
                        .filter(beganMs -> beganMs <= restore.pointMs())
                        .isPresent();
    }

    private static Restart at(long offset, LeaderLog log) {
        if (offset < log.startOffset() || offset > log.highWatermark())
            throw new Failure("the offset of partition " + log.partition() + " must be from " + log.startOffset()
                    + " to " + log.highWatermark());
        return new Restart(offset, "as requested");
    }

    private static Restart inUndeletedTopic(long readEnd, LeaderLog log) {
        boolean isSameLog = log.facts().uncleanEpoch() < 0
                && log.facts().restoredEndOffset().isEmpty()
                && readEnd <= log.highWatermark();
        return isSameLog
                ? new Restart(readEnd, "where it had left this topic")
                : new Restart(
                        log.startOffset(),
                        "the start of the log, which may have lost records since the table left it at offset " + readEnd
                                + ". Records that the table already has are written again, unless you set --offset");
    }

    private static Restart inRestoredTopic(Position position, LeaderLog log, LogOrigin.Restore restore) {
        return new Restart(
                Math.min(position.endOffset(), restore.endOffset(log.partition())),
                "assuming that the topic was restored from a backup of the table's topic. Earlier records that the table lacks are not added");
    }

    private static Restart afterTruncation(Position position, LeaderLog log) {
        OptionalLong divergence = position.divergenceIn(log);
        if (divergence.isEmpty())
            return new Restart(
                    log.startOffset(),
                    "the start of the log, because it is unknown where the records begin to differ. Records that the table already has are written again, unless you set --offset");
        long end = divergence.getAsLong();
        return new Restart(
                Math.min(position.endOffset(), end), "because the leader epochs show a truncation at " + end);
    }
}
