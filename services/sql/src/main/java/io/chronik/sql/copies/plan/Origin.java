package io.chronik.sql.copies.plan;

/// Identifies the state of the log that a copy was made from.
///
/// @param lastOffset the last offset below the high watermark at that time. It may be far behind the copy's end,
///     because the markers that decided the copy's transactions can be.
/// @param leaderEpoch of the record at `lastOffset`. Two logs that agree on both have the same history up to there.
/// @param compaction see [LeaderLog#compactionAt]
public record Origin(long lastOffset, int leaderEpoch, long compaction) {}
