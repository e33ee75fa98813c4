package io.chronik.host.lane;

import io.chronik.base.Cap;
import io.chronik.base.Lane;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A [Lane] without a thread of its own. The thread that adds an event to an idle lane runs the queue, up to a
/// limit per turn, and hands the rest to the workers. So an event usually runs on the thread that caused it,
/// without a context switch, and without being queued.
///
/// The queue is unbounded, but its sources are bounded: requests in flight, group commits and timers.
final class CallerRunsLane implements Lane {
    private static final Cap EVENTS_PER_TURN = Cap.of("lane.turn.events", 128, 2);

    /// A thread runs the lane, and no event waits.
    private static final Queued RUNNING = new Queued(() -> {}, null);

    private final String name;
    private final Lanes lanes;
    private final Clock clock;

    /// Null if the lane is idle. Otherwise the events that wait, newest first, down to [#RUNNING].
    private final AtomicReference<@Nullable Queued> newest = new AtomicReference<>();

    private record Queued(Runnable event, @Nullable Queued next) {}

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
        while (!newest.compareAndSet(null, RUNNING)) {
            Queued before = newest.get();
            if (before != null && newest.compareAndSet(before, new Queued(event, before))) return;
        }
        run(event);
        drain(null);
    }

    /// Runs the events from `taken` on, and then those that have been queued since.
    private void drain(@Nullable Queued taken) {
        Queued next = taken;
        for (int run = 1; next != null || !newest.compareAndSet(RUNNING, null); run++) {
            if (next == null) next = takeOldestFirst();
            if (EVENTS_PER_TURN.isReachedBy(run)) {
                Queued rest = next;
                lanes.continueLater(() -> drain(rest));
                return;
            }
            run(next.event);
            next = next.next;
        }
    }

    private Queued takeOldestFirst() {
        Queued oldest = null;
        for (Queued at = newest.getAndSet(RUNNING); at != null && at.next != null; at = at.next) {
            oldest = new Queued(at.event, oldest);
        }
        return Objects.requireNonNull(oldest);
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
    public long aligned(long delayMs) {
        return lanes.aligned(delayMs);
    }

    @Override
    public long nowMs() {
        return lanes.nowMs();
    }
}
