package io.chronik.log.sync;

import java.util.Arrays;

/// Decides how many journal writes may be in progress at once (`docs/design/log.md`). On a slow disk, more of them let
/// a record start without waiting for the previous write. But a volume that limits IOPS or bandwidth only queues them,
/// so their number falls when they take longer than a single one. Thread-safe.
final class OverlapPolicy {
    static final int MAX_WRITES = 4;

    private static final int WINDOW_WRITES = 64;

    /// On a faster disk, handing a write to another thread costs about as much as it saves.
    private static final long SLOW_NS = 500_000;

    /// A slow disk has at most this many faster writes in a window.
    private static final int FAST_WRITES = 2;

    private static final double QUEUED_FACTOR = 1.3;
    private static final int PAUSE_WINDOWS = 32;

    private final long[] durationsNs = new long[WINDOW_WRITES];
    private int count;
    private long unqueuedNs;
    private int pausedWindows;
    private volatile int writes = 1;

    int writes() {
        return writes;
    }

    synchronized void onWritten(long durationNs) {
        durationsNs[count++] = durationNs;
        if (count < WINDOW_WRITES) return;
        count = 0;
        Arrays.sort(durationsNs);
        long medianNs = durationsNs[WINDOW_WRITES / 2];
        unqueuedNs = writes == 1 ? medianNs : Math.min(unqueuedNs, medianNs);
        // Waiting for a CPU makes most writes to a fast disk look slow, but not all.
        if (durationsNs[FAST_WRITES] < SLOW_NS) writes = 1;
        else if (medianNs > QUEUED_FACTOR * unqueuedNs) {
            writes--;
            pausedWindows = PAUSE_WINDOWS;
        } else if (pausedWindows > 0) pausedWindows--;
        else writes = Math.min(writes + 1, MAX_WRITES);
    }
}
