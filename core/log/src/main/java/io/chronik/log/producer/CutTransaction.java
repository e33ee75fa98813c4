package io.chronik.log.producer;

/// A transaction whose first records are in the object store, and whose marker may have been lost.
public record CutTransaction(long producerId, short producerEpoch, long firstOffset) {}
