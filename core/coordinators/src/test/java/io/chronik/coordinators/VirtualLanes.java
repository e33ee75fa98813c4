package io.chronik.coordinators;

import io.chronik.base.Lane;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/// Lanes on the test's thread, which share a clock that stands still until a test moves it. An event that no other
/// event gives has run, with all that follows from it, when `execute` returns.
public final class VirtualLanes {
    private record Scheduled(long atMs, long number, Runnable event) {}

    private final Queue<Runnable> events = new ArrayDeque<>();
    private final PriorityQueue<Scheduled> scheduled =
            new PriorityQueue<>(Comparator.comparingLong(Scheduled::atMs).thenComparingLong(Scheduled::number));
    private boolean running;
    private long nowMs = 1_000_000;
    private long count;

    public Lane lane() {
        return new Lane() {
            @Override
            public void execute(Runnable event) {
                run(event);
            }

            @Override
            public Timer after(long delayMs, Runnable event) {
                Scheduled entry = new Scheduled(nowMs + delayMs, count++, event);
                scheduled.add(entry);
                return () -> scheduled.remove(entry);
            }

            @Override
            public long nowMs() {
                return nowMs;
            }
        };
    }

    private void run(Runnable event) {
        events.add(event);
        if (running) return;
        running = true;
        try {
            while (!events.isEmpty()) events.remove().run();
        } finally {
            running = false;
        }
    }

    public long nowMs() {
        return nowMs;
    }

    /// What is due on the way runs at its time.
    public void advance(long ms) {
        long untilMs = nowMs + ms;
        while (!scheduled.isEmpty() && scheduled.peek().atMs <= untilMs) {
            Scheduled next = scheduled.remove();
            nowMs = Math.max(nowMs, next.atMs);
            run(next.event);
        }
        nowMs = untilMs;
    }
}
