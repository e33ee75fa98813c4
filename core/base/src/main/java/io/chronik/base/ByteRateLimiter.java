package io.chronik.base;

/// A token bucket for bytes, in which `Long.MAX_VALUE` bytes per second mean no limit. A caller may take more than is
/// available, because the size of a fetch is not known in advance. The bucket is then empty until the debt is repaid.
/// Not thread-safe.
public final class ByteRateLimiter {
    private static final double MS_PER_SECOND = 1_000;

    private final long burstMs;
    private double bytesPerMs;
    private double left;
    private long nowMs;

    /// A limiter with a burst of one second.
    public ByteRateLimiter(long bytesPerSecond, long nowMs) {
        this(bytesPerSecond, 1_000, nowMs);
    }

    /// Starts full at `nowMs`. `burstMs` is how much unused time can be made up for.
    public ByteRateLimiter(long bytesPerSecond, long burstMs, long nowMs) {
        this.burstMs = burstMs;
        this.bytesPerMs = (double) bytesPerSecond / MS_PER_SECOND;
        this.left = capacity();
        this.nowMs = nowMs;
    }

    /// Any debt is kept, and is repaid at the new rate.
    public void setRate(long bytesPerSecond, long atMs) {
        advance(atMs);
        bytesPerMs = (double) bytesPerSecond / MS_PER_SECOND;
        left = bytesPerSecond == Long.MAX_VALUE ? capacity() : Math.min(left, capacity());
    }

    public boolean isUsedUp(long atMs) {
        advance(atMs);
        return left <= 0;
    }

    public void take(long bytes, long atMs) {
        advance(atMs);
        left -= bytes;
    }

    /// How long the bucket stays empty if nothing more is taken.
    public long usedUpForMs(long atMs) {
        if (!isUsedUp(atMs)) return 0;
        return bytesPerMs == 0 ? Long.MAX_VALUE : (long) (Math.floor(-left / bytesPerMs) + 1);
    }

    private void advance(long atMs) {
        if (atMs <= nowMs) return;
        left = Math.min(left + (atMs - nowMs) * bytesPerMs, capacity());
        nowMs = atMs;
    }

    private double capacity() {
        return burstMs * bytesPerMs;
    }
}
