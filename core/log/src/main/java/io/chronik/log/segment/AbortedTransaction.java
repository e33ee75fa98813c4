package io.chronik.log.segment;

/// A `read_committed` consumer skips this producer's records from `firstOffset` up to its next transaction marker.
public record AbortedTransaction(long producerId, long firstOffset) {}
