package io.chronik.tiers.copy;

/// Limits the rate of a node's uploads. An object is sent at full speed, and the next waits until it is paid for.
final class Throttle {
    private double owedBytes;
    private long updatedMs;

    /// Returns 0 if the object may be sent now, and otherwise how long to wait before asking again.
    long take(long sizeBytes, long bytesPerSecond, long nowMs) {
        double bytesPerMs = bytesPerSecond / 1000.0;
        owedBytes = bytesPerSecond == Long.MAX_VALUE ? 0 : Math.max(0, owedBytes - bytesPerMs * (nowMs - updatedMs));
        updatedMs = nowMs;
        if (owedBytes > 0) return (long) Math.ceil(owedBytes / bytesPerMs);
        owedBytes = (double) sizeBytes;
        return 0;
    }
}
