package io.chronik.tiers.upkeep;

/// @param checkIntervalMs the pause between two rounds of checks
/// @param sampleBytes how much of the segments a node downloads in a round
/// @param smallBytes smaller segments are merged
/// @param maxGenerations at this age, in generations of the store claim, a copy must drop what compaction has removed
public record UpkeepSettings(long checkIntervalMs, long sampleBytes, int smallBytes, long maxGenerations) {
    public UpkeepSettings(long checkIntervalMs, long sampleBytes, int smallBytes) {
        this(checkIntervalMs, sampleBytes, smallBytes, Long.MAX_VALUE);
    }

    public static UpkeepSettings of(long backupIntervalMs, long backupRetentionMs, long cleanupIntervalMs) {
        return new UpkeepSettings(
                Math.min(backupIntervalMs, cleanupIntervalMs),
                16 << 20,
                1 << 20,
                Math.max(1, backupRetentionMs / cleanupIntervalMs));
    }
}
