package io.chronik.tiers.read;

import java.util.function.LongSupplier;

/// Spaces requests so that they average a number of bytes per second. A request is charged when it starts, and delays
/// the next. Guarded by the [BlockCache].
final class DownloadRate {
    /// How much unused time can be made up for.
    private static final long BURST_MS = 1_000;

    private final LongSupplier maxBytesPerSecond;
    private double owedBytes;
    private long settledMs;

    DownloadRate(LongSupplier maxBytesPerSecond, long nowMs) {
        this.maxBytesPerSecond = maxBytesPerSecond;
        this.settledMs = nowMs;
    }

    boolean allows(long nowMs) {
        long limit = maxBytesPerSecond.getAsLong();
        double bytesPerMs = limit / 1_000.0;
        owedBytes = limit == Long.MAX_VALUE
                ? 0
                : Math.max(-BURST_MS * bytesPerMs, owedBytes - (nowMs - settledMs) * bytesPerMs);
        settledMs = nowMs;
        return owedBytes <= 0;
    }

    void charge(long bytes) {
        owedBytes += (double) bytes;
    }
}
