package io.chronik.links.fetch;

import io.chronik.base.Backoff;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The events and timers of a link's thread. The queues are bounded by their sources: a few entries per partition.
final class FetcherEvents {

    static final Backoff BACKOFF = new Backoff(50, 2_000);
    private static final long MAX_WAIT_MS = 1_000;

    private record Timer(long dueMs, Runnable event) {}

    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueMs));
    private final Runnable wakeup;

    /// `wakeup` ends the thread's wait.
    FetcherEvents(Runnable wakeup) {
        this.wakeup = wakeup;
    }

    static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    /// Any thread.
    void execute(Runnable event) {
        events.add(event);
        wakeup.run();
    }

    /// Call it only on the link's thread.
    void after(long delayMs, Runnable event) {
        timers.add(new Timer(nowMs() + delayMs, event));
    }

    void runDue() {
        long nowMs = nowMs();
        while (!timers.isEmpty() && timers.element().dueMs() <= nowMs)
            timers.remove().event().run();
        for (Runnable event = events.poll(); event != null; event = events.poll()) event.run();
    }

    /// How long the thread may wait.
    long idleMs() {
        if (!events.isEmpty()) return 0;
        return timers.isEmpty() ? MAX_WAIT_MS : Math.clamp(timers.element().dueMs() - nowMs(), 0, MAX_WAIT_MS);
    }
}
