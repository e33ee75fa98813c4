package io.chronik.server.lane;

import io.chronik.base.Lane;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// A [Lane] without a thread of its own. The thread that adds an event to an idle lane runs the queue, up to a
/// limit per turn, and hands the rest to the workers. So an event usually runs on the thread that caused it,
/// without a context switch.
///
/// The queue is unbounded, but its sources are bounded: requests in flight, group commits and timers.
final class CallerRunsLane implements Lane {
    private static final int EVENTS_PER_TURN = 128;

    private final String name;
    private final Lanes lanes;
    private final Clock clock;
    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    /// The number of unfinished events. The thread that raises it from 0 runs the queue.
    private final AtomicInteger unfinished = new AtomicInteger();

    /// Calls `event` back after a while, on any thread.
    interface Clock {
        Timer after(long delayMs, Runnable event);
    }

    CallerRunsLane(String name, Lanes lanes, Clock clock) {
        this.name = name;
        this.lanes = lanes;
        this.clock = clock;
    }

    @Override
    public void execute(Runnable event) {
        events.add(event);
        if (unfinished.getAndIncrement() == 0) drain();
    }

    private void drain() {
        for (int run = 0; run < EVENTS_PER_TURN; run++) {
            run(events.remove());
            if (unfinished.decrementAndGet() == 0) return;
        }
        lanes.continueLater(this::drain);
    }

    private void run(Runnable event) {
        try {
            event.run();
        } catch (Throwable failure) {
            lanes.onEventFailed(name, failure);
        }
    }

    @Override
    public Timer after(long delayMs, Runnable event) {
        return clock.after(delayMs, () -> execute(event));
    }

    @Override
    public long nowMs() {
        return lanes.nowMs();
    }
}
