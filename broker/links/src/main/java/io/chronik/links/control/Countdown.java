package io.chronik.links.control;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// A time limit for a thread that polls.
public record Countdown(long endNs) {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    public static Countdown ofMs(long durationMs) {
        return new Countdown(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs));
    }

    public boolean isOver() {
        return endNs - System.nanoTime() <= 0 || Thread.currentThread().isInterrupted();
    }

    public long remainingMs() {
        return TimeUnit.NANOSECONDS.toMillis(endNs - System.nanoTime()) + 1;
    }

    /// Waits a moment before the next attempt. False if the time is over.
    public boolean pause() {
        if (isOver()) return false;
        LockSupport.parkNanos(POLL_NS);
        return true;
    }

    public void awaitEnd() {
        while (!isOver()) LockSupport.parkNanos(endNs - System.nanoTime());
    }
}
