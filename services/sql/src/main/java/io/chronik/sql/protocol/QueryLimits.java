package io.chronik.sql.protocol;

/// @param memoryBytes DuckDB's `memory_limit`
/// @param spillBytes how much a query may write to its temporary directory; 0 for nothing
/// @param isDiskShort whether the disk's free space has lowered `spillBytes`
public record QueryLimits(int threads, long memoryBytes, long spillBytes, boolean isDiskShort) {}
