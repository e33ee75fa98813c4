package io.chronik.sql.copies.plan;

import java.util.List;

/// What a partition's leader reports about its log. Queries read from the leader, so this decides whether a copy
/// still has the records that they would get.
///
/// @param stableOffset the last stable offset
/// @param sealedEndOffset the end of the closed segments
/// @param cleanEndOffset the offset below which the leader has compacted its replica; -1 unless the partition is or
///     was compacted
/// @param epochs ascending
public record LeaderLog(
        int partition,
        int leaderEpoch,
        long startOffset,
        long stableOffset,
        long highWatermark,
        long sealedEndOffset,
        long cleanEndOffset,
        List<EpochStart> epochs) {
    private static final int COMPACTION_EPOCH_SHIFT = 44;

    public record EpochStart(int epoch, long offset) {}

    /// The origin of a copy that starts at `offset` and is made now.
    public Origin originAt(long offset) {
        return new Origin(highWatermark - 1, epochAt(highWatermark - 1), compactionAt(offset));
    }

    /// Whether the file has exactly the log's committed records in its range, from the log start offset on.
    public boolean matches(CopyFile file) {
        return continues(file) && file.origin().compaction() == compactionAt(file.start());
    }

    /// Whether a part of the file's range is still in the log, and was not truncated. It may have been compacted.
    public boolean continues(CopyFile file) {
        Origin origin = file.origin();
        return file.end() > startOffset
                && origin.lastOffset() < highWatermark
                && epochAt(origin.lastOffset()) == origin.leaderEpoch();
    }

    /// A number that changes whenever compaction may have removed records at or after `offset`; 0 without compaction.
    /// Each replica is compacted at its own times, so the number also changes with the leader epoch.
    long compactionAt(long offset) {
        if (cleanEndOffset < 0) return 0;
        long progress = offset < sealedEndOffset ? cleanEndOffset + 1 : 0;
        return ((leaderEpoch + 1L) << COMPACTION_EPOCH_SHIFT) + progress;
    }

    /// -1 if it is unknown.
    public int epochAt(long offset) {
        int found = -1;
        for (EpochStart start : epochs) {
            if (start.offset() <= offset) found = start.epoch();
        }
        return found;
    }
}
