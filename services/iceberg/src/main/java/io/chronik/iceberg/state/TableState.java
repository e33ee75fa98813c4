package io.chronik.iceberg.state;

import io.chronik.api.history.Fate;
import io.chronik.api.history.LogPosition;
import io.chronik.iceberg.columns.Columns;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/// What a table records about itself, in a property that changes together with its snapshot.
///
/// @param commit counts Chronik's snapshots, each of which has its number in its summary
/// @param records in the data files of that snapshot
public record TableState(
        int format, Source source, long commit, long records, Progress progress, RowDecoding decoding) {
    /// Format 2 adds rows without raw values, and conversions. It needs metadata version 9.
    public static final int FORMAT = 2;

    /// What a table is made from. It never changes.
    ///
    /// @param topicId of the first topic of this name that it has read
    /// @param location the URL of its directory. A store has one owner, so that identifies the cluster.
    public record Source(String topic, Uuid topicId, String mode, String location) {
        public boolean isLatest() {
            return mode.equals(TableSettings.LATEST);
        }

        public Source withTopicId(Uuid id) {
            return new Source(topic, id, mode, location);
        }

        /// @throws TableStopped unless `wanted` is this source
        public void require(Source wanted) {
            if (!location.equals(wanted.location))
                throw new TableStopped("the table has its files in " + location
                        + ", so it belongs to another cluster or its store was moved; set another "
                        + TableSettings.NAME);
            if (!topic.equals(wanted.topic))
                throw new TableStopped("the table belongs to another topic; set another " + TableSettings.NAME);
            if (!topicId.equals(wanted.topicId))
                throw TableStopped.diverged(
                        "the topic was created again or restored, and the table has the records of the earlier one (topic id "
                                + topicId + ")");
            if (!mode.equals(wanted.mode))
                throw TableStopped.diverged(
                        "the table was created with chronik.iceberg.mode=" + mode + ", which cannot change");
        }
    }

    public static TableState empty(Source source) {
        return new TableState(1, source, 0, 0, Progress.NONE, RowDecoding.NONE);
    }

    public TableState with(Progress newProgress, RowDecoding newDecoding) {
        boolean isFormat2 = newProgress.lineage().isPresent()
                || newProgress.rewoundMs().isPresent()
                || newProgress.exactStarts().isPresent()
                || newDecoding.columns().origins().isPresent()
                || newDecoding.conversion().isPresent()
                || newDecoding.formerNames().isPresent();
        return new TableState(isFormat2 ? 2 : 1, source, commit, records, newProgress, newDecoding);
    }

    /// The decoding with the conversion that an earlier release has made necessary, if any. The result needs format 2.
    public RowDecoding upgradedDecoding() {
        if (!progress.hasBegun() && decoding.equals(RowDecoding.NONE)) return decoding.with(Columns.NONE_WITHOUT_RAW);
        // It has written Debezium's deletes as rows.
        boolean mayHaveDeletes = source.isLatest() && format == 1 && records > 0;
        return (mayHaveDeletes || decoding.columns().needsRepair())
                        && decoding.conversion().isEmpty()
                ? decoding.refilling(source.isLatest())
                : decoding;
    }

    /// Follows a restore, if there was one. If a partition has lost records, which may have replaced or deleted
    /// the rows of others, or has got older ones back, a table of latest rows reads all partitions again: a key
    /// can be in several. The result needs format 2.
    public Progress progressIn(LogOrigin origin, Collection<LeaderLog> logs, long nowMs) {
        Progress next = progress.in(origin, logs);
        boolean isRestored =
                progress.lineage().filter(known -> known.precedes(origin)).isPresent();
        Map<Integer, Long> firsts = isRestored ? progress.firstOffsets() : Map.of();
        int restoredCount =
                origin.restore().map(restore -> restore.endOffsets().size()).orElse(Integer.MAX_VALUE);
        List<Integer> running = new ArrayList<>();
        boolean readsAgain = false;
        for (int partition : progress.positions().keySet()) {
            Position position = next.positions().getOrDefault(partition, Position.ADDED);
            if (position.isStopped()) continue;
            readsAgain |= position.endOffset() < progress.endOffsetOf(partition);
            if (partition >= restoredCount) continue;
            running.add(partition);
            long first = firsts.getOrDefault(partition, 0L);
            readsAgain |= first > 0 && Lineage.logOf(partition, logs).startOffset() < first;
        }
        for (int partition : running) {
            if (readsAgain && source.isLatest())
                next = next.with(Map.of(partition, Position.startOf(Lineage.logOf(partition, logs))));
            if (firsts.containsKey(partition)) next = next.countingOlderIn(Lineage.logOf(partition, logs), nowMs);
        }
        return next;
    }

    /// The id of the topic that its positions refer to.
    public Uuid topicId() {
        return progress.lineage().map(Lineage::topicId).orElse(source.topicId());
    }

    /// Whether its positions refer to this topic, which may have been undeleted under other names and ids since,
    /// or have got a former id back in a restore.
    public boolean isOfTopic(Uuid presentId, Collection<LeaderLog> logs) {
        return topicId().equals(presentId)
                || progress.lineage().filter(known -> known.hasHad(presentId)).isPresent()
                || logs.stream().anyMatch(this::isOfTopicOf);
    }

    private boolean isOfTopicOf(LeaderLog log) {
        return switch (Fate.of(new LogPosition(topicId(), log.partition(), 0, LogPosition.NO_EPOCH), log.facts())) {
            case Fate.Continues _, Fate.Diverged _, Fate.Removed _, Fate.Renamed _ -> true;
            case Fate.OtherTopic _ -> false;
        };
    }

    /// Whether its positions refer to this log, and not to one before a restore or a deletion.
    public boolean reads(LogOrigin origin) {
        return topicId().equals(origin.topicId())
                && progress.lineage().filter(known -> known.precedes(origin)).isEmpty();
    }

    public TableState afterSnapshot(long newRecords) {
        return new TableState(format, source, commit + 1, newRecords, progress, decoding);
    }

    /// @throws TableStopped if a later release has written it
    public void requireKnownFormat() {
        if (format > FORMAT)
            throw new TableStopped("the table's state has the format " + format + ", which needs a later release");
    }
}
