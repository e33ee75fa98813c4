package io.chronik.api.history;

import io.chronik.log.read.LogView;
import io.chronik.replication.PartitionView;
import io.chronik.replication.isr.UncleanStart;
import java.util.List;
import java.util.Optional;

/// What a partition's leader reports about its log. It is a message between nodes.
///
/// @param stableOffset the last stable offset
/// @param sealedEndOffset the end of the closed segments
/// @param cleanEndOffset the offset below which the leader has compacted its replica; -1 unless the partition is or
///     was compacted
/// @param purgedEndOffset tombstones and markers may be missing below it. An older release does not say.
/// @param epochs ascending
/// @param uncleanStart present if the leader has won an unclean election, which the metadata may not have recorded yet
/// @param compactionCount see [LogView#compactionCount]. An older release does not say.
public record LeaderState(
        int partition,
        int leaderEpoch,
        long startOffset,
        long stableOffset,
        long highWatermark,
        long sealedEndOffset,
        long cleanEndOffset,
        Optional<Long> purgedEndOffset,
        List<EpochStart> epochs,
        Optional<UncleanStart> uncleanStart,
        Optional<Long> compactionCount) {
    public LeaderState(
            int partition,
            int leaderEpoch,
            long startOffset,
            long stableOffset,
            long highWatermark,
            long sealedEndOffset,
            long cleanEndOffset,
            Optional<Long> purgedEndOffset,
            List<EpochStart> epochs,
            Optional<UncleanStart> uncleanStart) {
        this(
                partition,
                leaderEpoch,
                startOffset,
                stableOffset,
                highWatermark,
                sealedEndOffset,
                cleanEndOffset,
                purgedEndOffset,
                epochs,
                uncleanStart,
                Optional.empty());
    }

    public record EpochStart(int epoch, long offset) {}

    /// `view` must lead and serve the latest offsets. Throws `NotLoaded` while the epochs of a tiered log are
    /// downloaded, and `LogFailure` if that has failed.
    public static LeaderState of(int partition, PartitionView view, boolean isCompacted) {
        return of(partition, view, isCompacted, view.whole());
    }

    /// The state without the epochs of records that are only in the object store. `view` must lead.
    public static LeaderState ofLocalLog(int partition, PartitionView view) {
        return of(partition, view, false, view.log());
    }

    private static LeaderState of(int partition, PartitionView view, boolean isCompacted, LogView withEpochs) {
        LogView log = view.log();
        return new LeaderState(
                partition,
                view.leaderEpoch(),
                view.startOffset(),
                view.lastStableOffset(),
                view.highWatermark(),
                log.sealedEndOffset(),
                isCompacted || log.cleanEndOffset() > log.startOffset() ? log.cleanEndOffset() : -1,
                Optional.of(log.compactionLevel().purgedEndOffset()),
                withEpochs.epochs().starts().stream()
                        .map(start -> new EpochStart(start.epoch(), start.startOffset()))
                        .toList(),
                view.uncleanStart(),
                Optional.of(log.compactionCount()));
    }

    /// [LogPosition#NO_EPOCH] if it is unknown.
    public int epochAt(long offset) {
        int found = LogPosition.NO_EPOCH;
        for (EpochStart start : epochs) {
            if (start.offset() <= offset) found = start.epoch();
        }
        return found;
    }

    long purgedEnd() {
        return purgedEndOffset.orElse(Math.max(0, cleanEndOffset));
    }
}
