package io.chronik.queues.runtime;

import java.util.HashSet;
import java.util.Set;

/// The offsets at which a share partition waits for the object store. A download that fails ends like any other, so
/// only the time without a read shows an outage. Pure.
final class Downloads {
    private static final long PATIENCE_MS = 5_000;

    private final Set<Long> running = new HashSet<>();

    /// The latest that has been waited for, or -1 if it has been read since.
    private long offset = -1;

    private long sinceMs;
    private long endedMs;

    boolean isRunning(long at) {
        return running.contains(at);
    }

    void onStarted(long at, long nowMs) {
        boolean wasOverdue = offset >= 0 && endedMs - sinceMs >= PATIENCE_MS;
        if (!isWaiting(nowMs) && !wasOverdue) sinceMs = nowMs;
        running.add(at);
        offset = at;
    }

    void onEnded(long at, long nowMs) {
        running.remove(at);
        endedMs = nowMs;
    }

    void onRead(long at) {
        if (at <= offset) offset = -1;
    }

    /// An offset that the store has failed to deliver for too long, or -1.
    long overdueOffset(long nowMs) {
        long lastMs = running.isEmpty() ? endedMs : nowMs;
        return isWaiting(nowMs) && lastMs - sinceMs >= PATIENCE_MS ? offset : -1;
    }

    /// A download that nobody has repeated may have succeeded.
    private boolean isWaiting(long nowMs) {
        return offset >= 0 && (!running.isEmpty() || nowMs - endedMs < PATIENCE_MS);
    }
}
