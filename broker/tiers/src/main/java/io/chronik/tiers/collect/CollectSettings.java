package io.chronik.tiers.collect;

/// The times of [StoreOwnership] and [Collector].
///
/// @param sweepIntervalMs the pause between two sweeps, and so the shortest life of a generation under one controller
/// @param checkIntervalMs how often a node checks that its cluster still owns the store
/// @param minRetryMs the first pause after a failure. It doubles up to `maxRetryMs`.
public record CollectSettings(long sweepIntervalMs, long checkIntervalMs, long minRetryMs, long maxRetryMs) {
    public static final String SWEEP_INTERVAL = "chronik.storage.cleanup.interval.ms";

    public static CollectSettings withInterval(long sweepIntervalMs) {
        return new CollectSettings(sweepIntervalMs, Math.clamp(sweepIntervalMs, 1_000, 60_000), 100, 5_000);
    }
}
