package io.chronik.tiers.upkeep;

/// @param checkIntervalMs the pause between two rounds of checks
/// @param sampleBytes how much of the segments a node downloads in a round
/// @param smallBytes smaller segments are merged
public record UpkeepSettings(long checkIntervalMs, long sampleBytes, int smallBytes) {
    public static UpkeepSettings withInterval(long checkIntervalMs) {
        return new UpkeepSettings(checkIntervalMs, 16 << 20, 1 << 20);
    }
}
