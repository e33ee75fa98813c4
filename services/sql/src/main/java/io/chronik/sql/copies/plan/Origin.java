package io.chronik.sql.copies.plan;

/// Identifies the state of the log that a copy was made from.
///
/// @param lastOffset the last offset below the high watermark at that time. It may be far behind the copy's end,
///     because the markers that decided the copy's transactions can be.
/// @param leaderEpoch of the record at `lastOffset`
/// @param compaction see [LeaderLog#compactionAt]
/// @param lossCount the partition's recorded losses at that time
public record Origin(long lastOffset, int leaderEpoch, long compaction, int lossCount) {}
