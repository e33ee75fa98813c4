package io.chronik.replication.isr;

/// What a leader's replica had when it won an unclean election.
public record UncleanStart(long timeMs, long highWatermark, long endOffset) {}
