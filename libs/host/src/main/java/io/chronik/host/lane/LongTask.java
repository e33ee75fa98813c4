package io.chronik.host.lane;

import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// The schedule of a periodic task that can take minutes; see [Lanes#everyOnOwnThread]. Thread-safe.
final class LongTask {
    private static final long PAUSE_CHECK_MS = 5_000;
    /// A pause of 0 must not keep a CPU busy.
    private static final long MIN_PAUSE_MS = 10;

    private final Lanes lanes;
    private final ThreadFactory threads;
    private final LongSupplier pauseMs;
    private final BooleanSupplier hasWork;
    private final Runnable work;

    /// Only the timer of the latest pause counts.
    private long pauseId;

    private boolean isRunning;
    private boolean isHurried;

    LongTask(Lanes lanes, ThreadFactory threads, LongSupplier pauseMs, BooleanSupplier hasWork, Runnable work) {
        this.lanes = lanes;
        this.threads = threads;
        this.pauseMs = pauseMs;
        this.hasWork = hasWork;
        this.work = work;
    }

    synchronized void pause(long pausedMs) {
        isRunning = false;
        long id = ++pauseId;
        long leftMs = isHurried ? 0 : pauseMs.getAsLong() - pausedMs;
        if (leftMs > PAUSE_CHECK_MS) lanes.schedule(PAUSE_CHECK_MS, () -> pauseOn(id, pausedMs + PAUSE_CHECK_MS));
        else lanes.schedule(Math.max(MIN_PAUSE_MS, leftMs), () -> start(id));
    }

    /// Ends the current pause, or else the next.
    synchronized void hurry() {
        if (isHurried) return;
        isHurried = true;
        if (!isRunning) pause(0);
    }

    private synchronized void pauseOn(long id, long pausedMs) {
        if (id == pauseId) pause(pausedMs);
    }

    private void start(long id) {
        synchronized (this) {
            if (id != pauseId) return;
            isRunning = true;
            isHurried = false;
        }
        if (!hasWork.getAsBoolean()) pause(0);
        else threads.newThread(() -> lanes.runThen(work, () -> pause(0))).start();
    }
}
