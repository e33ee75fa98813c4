package io.chronik.log.file;

import io.chronik.log.config.LogSettings;

/// Decides whether a log should get a [DirectTail]: when it is busy and nobody reads it. Owned by the log's lane.
public final class DirectTailPolicy {
    private static final long WINDOW_MS = 1_000;

    private final TailLimits limits;
    private long readMs = Long.MIN_VALUE / 2;
    private long windowBeginMs = Long.MIN_VALUE / 2;
    private long windowBytes;

    public DirectTailPolicy(TailLimits limits) {
        this.limits = limits;
    }

    public void onRead(long nowMs) {
        readMs = nowMs;
    }

    /// Call when `bytes` more are durable. Returns true at most once per `busyBytes`, so that a log that cannot get
    /// a tail does not try after every fsync.
    public boolean begins(long bytes, LogSettings settings, long nowMs) {
        // The wall clock can go backwards.
        if (Math.abs(nowMs - windowBeginMs) > WINDOW_MS) {
            windowBeginMs = nowMs;
            windowBytes = 0;
        }
        windowBytes += bytes;
        if (windowBytes < limits.busyBytes()) return false;
        windowBytes = 0;
        return settings.durability() == LogSettings.Durability.FSYNC
                && settings.segment().bytes() >= limits.minSegmentBytes()
                && Math.abs(nowMs - readMs) >= limits.unreadMs();
    }
}
