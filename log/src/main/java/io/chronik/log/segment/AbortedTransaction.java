package io.chronik.log.segment;

/// Readers of committed records leave out what the producer wrote from `firstOffset` on, up to its next marker.
public record AbortedTransaction(long producerId, long firstOffset) {}
