package io.chronik.log.file;

import io.chronik.log.config.LogSettings;

/// Decides whether a log should have a [DirectTail]: when much is appended to it and nobody reads. On the owner's lane.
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

    /// `bytes` more are durable. True once for all that it takes to be busy: who can't have a tail does not ask at
    /// every sync.
    public boolean begins(long bytes, LogSettings settings, long nowMs) {
        // A clock may be set back.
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
