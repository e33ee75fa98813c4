package io.chronik.log.cleaner;

/// How far retention would delete a log at the time `nowMs`. Both offsets are exclusive, and at least the log start
/// offset.
///
/// @param endOffset by age and size together
/// @param bySizeOffset by size alone
/// @param retentionMs the topic's `retention.ms`
public record RetentionReach(long endOffset, long bySizeOffset, long nowMs, long retentionMs) {}
