package io.chronik.links.mirror;

/// A transaction of the source whose marker has not been copied. `producerId` is the id at the source.
public record OpenTransaction(long producerId, long firstOffset) {}
