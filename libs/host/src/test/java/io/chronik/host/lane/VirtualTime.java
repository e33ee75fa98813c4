package io.chronik.host.lane;

import io.chronik.base.Lane;
import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Lanes and timers whose time moves only when a test says so. Events run on the test's thread.
public final class VirtualTime {
    private record Event(long atMs, long order, Runnable run) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return atMs != other.atMs ? Long.compare(atMs, other.atMs) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private volatile long nowMs;
    private long lastOrder;

    /// Its events run when their turn comes, never inside the call that gave them; any thread may give one.
    public Lane lane() {
        return new Lane() {
            @Override
            public void execute(Runnable event) {
                add(0, event);
            }

            @Override
            public Timer after(long delayMs, Runnable event) {
                Event added = add(delayMs, event);
                return () -> remove(added);
            }

            @Override
            public long nowMs() {
                return nowMs;
            }
        };
    }

    /// A lane that whoever finds idle drains, as those of a node: an event runs inside the call that gave it.
    public PausableLane pausableLane() {
        return new PausableLane();
    }

    public final class PausableLane implements Lane {
        private final Queue<Runnable> waiting = new ArrayDeque<>();
        private boolean running;
        private boolean held;
        private int executed;

        @Override
        public void execute(Runnable event) {
            waiting.add(event);
            drain();
        }

        private void drain() {
            if (running || held) return;
            running = true;
            while (!waiting.isEmpty()) {
                executed++;
                waiting.remove().run();
            }
            running = false;
        }

        /// Events wait until it goes on.
        public void hold() {
            held = true;
        }

        public void goOn() {
            held = false;
            drain();
        }

        /// How many events it has run.
        public int executed() {
            return executed;
        }

        @Override
        public Timer after(long delayMs, Runnable event) {
            Event added = add(delayMs, () -> execute(event));
            return () -> remove(added);
        }

        @Override
        public long nowMs() {
            return nowMs;
        }
    }

    private synchronized void remove(Event event) {
        events.remove(event);
    }

    private synchronized Event add(long delayMs, Runnable run) {
        Event event = new Event(nowMs + delayMs, ++lastOrder, run);
        events.add(event);
        return event;
    }

    public long nowMs() {
        return nowMs;
    }

    /// Runs what is due, and what that causes without delay.
    public void settle() {
        advance(0);
    }

    /// Runs what becomes due in the next `ms`.
    public void advance(long ms) {
        long endMs = nowMs + ms;
        for (Event next; (next = nextUntil(endMs)) != null; ) next.run.run();
        nowMs = endMs;
    }

    /// `ms` go by in which nothing runs: the process stands still.
    public synchronized void pause(long ms) {
        nowMs += ms;
    }

    private synchronized @Nullable Event nextUntil(long endMs) {
        Event next = events.peek();
        if (next == null || next.atMs > endMs) return null;
        nowMs = Math.max(nowMs, next.atMs);
        return events.remove();
    }
}
