package io.chronik.sql.copies.plan;

import java.util.Optional;
/// Identifies the state of the log that a copy was made from.
///
/// @param lastOffset the last offset below the high watermark at that time. It may be far behind the copy's end,
///     because the markers that decided the copy's transactions can be.
/// @param leaderEpoch of the record at `lastOffset`
/// @param compaction see [LeaderLog#compactionAt]
/// @param losses how many losses of the partition were recorded at that time; empty for none, as in earlier releases

public record Origin(long lastOffset, int leaderEpoch, long compaction, Optional<Integer> losses) {
    public static Origin of(long lastOffset, int leaderEpoch, long compaction, int lossCount) {
        return new Origin(
                lastOffset, leaderEpoch, compaction, Optional.of(lossCount).filter(count -> count > 0));
    }

    int lossCount() {
        return losses.orElse(0);
    }
}
