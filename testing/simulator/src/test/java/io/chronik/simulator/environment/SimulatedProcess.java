package io.chronik.simulator.environment;

import io.chronik.base.Lane;
import io.chronik.simulator.oracle.Oracle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;

/// A process that runs events until it ends. While it is paused (SIGSTOP) it queues them, and runs them all when it
/// resumes.
public final class SimulatedProcess {
    private final VirtualTime time;
    private final SeededRandom chance;
    private final Runnable afterEvent;
    private List<Runnable> waiting = new ArrayList<>();
    private boolean alive = true;
    private boolean stopped;
    private int pauseCount;

    /// Somebody stands still until a lane has had its turn.
    private boolean waits;

    /// `afterEvent` runs after each event on a lane of a replica.
    public SimulatedProcess(VirtualTime time, SeededRandom chance, Runnable afterEvent) {
        this.time = time;
        this.chance = chance;
        this.afterEvent = afterEvent;
    }

    public boolean isAlive() {
        return alive;
    }

    public boolean runs() {
        return alive && !stopped;
    }

    public void end() {
        alive = false;
        waiting.clear();
    }

    public void stop() {
        stopped = true;
        pauseCount++;
    }

    public int pauseCount() {
        return pauseCount;
    }

    public void resume() {
        stopped = false;
        List<Runnable> late = waiting;
        waiting = new ArrayList<>();
        for (Runnable event : late) afterUs(0, event);
    }

    /// Now, or when it runs again, or never.
    public void run(Runnable event) {
        if (!alive) return;
        if (stopped) waiting.add(event);
        else event.run();
    }

    public void afterUs(long delayUs, Runnable event) {
        time.afterUs(delayUs, () -> run(event));
    }

    public void afterMs(long delayMs, Runnable event) {
        afterUs(delayMs * 1_000, event);
    }

    /// Again and again, until the process ends.
    public void every(long pauseMs, Runnable event) {
        afterUs(chance.between(1, pauseMs * 1_000), () -> {
            event.run();
            every(pauseMs, event);
        });
    }

    /// Whose events are looked at.
    public Lane lane() {
        return new ProcessLane(afterEvent, 1, 3_000);
    }

    /// Of somebody who owns no replica.
    public Lane quietLane() {
        return new ProcessLane(() -> {}, 1, 3_000);
    }

    /// Runs each event when it is due, and takes nothing from the seed's chance.
    public Lane exactLane() {
        return new Lane() {
            @Override
            public void execute(Runnable event) {
                afterUs(0, event);
            }

            @Override
            public Timer after(long delayMs, Runnable event) {
                boolean[] cancelled = new boolean[1];
                afterMs(delayMs, () -> {
                    if (!cancelled[0]) event.run();
                });
                return () -> cancelled[0] = true;
            }

            @Override
            public long nowMs() {
                return time.nowMs();
            }
        };
    }

    /// Of somebody who has much to read, or little to hurry for.
    public Lane slowLane() {
        return new ProcessLane(() -> {}, 20, 30_000);
    }

    /// As a thread that blocks until the lanes to which `work` gives events have run them. They do it at once,
    /// after what they had before: it is the thread that the clock waits for.
    public <T> T waiting(Supplier<T> work) {
        boolean before = waits;
        waits = true;
        try {
            return work.get();
        } finally {
            waits = before;
        }
    }

    /// Its events are in order; those of other lanes come in between.
    private final class ProcessLane implements Lane {
        private final Queue<Runnable> events = new ArrayDeque<>();
        private final Runnable afterEach;
        private final int slowPercent;
        private final long slowUs;
        private boolean running;

        ProcessLane(Runnable afterEach, int slowPercent, long slowUs) {
            this.afterEach = afterEach;
            this.slowPercent = slowPercent;
            this.slowUs = slowUs;
        }

        @Override
        public void execute(Runnable event) {
            events.add(event);
            if (waits) runAll();
            else if (events.size() == 1) schedule();
        }

        private void schedule() {
            long delayUs = chance.percent(slowPercent) ? chance.between(0, slowUs) : chance.between(0, 30);
            afterUs(delayUs, this::runOne);
        }

        private void runOne() {
            // Nothing is left when somebody could not wait.
            if (events.isEmpty()) return;
            runFirst();
            if (!events.isEmpty()) schedule();
            afterEach.run();
        }

        private void runFirst() {
            running = true;
            // Stays in the queue while it runs: what it gives comes after it.
            events.element().run();
            events.remove();
            running = false;
        }

        /// All that is there now.
        private void runAll() {
            Oracle.check(!running, "an event of a lane waits for its own lane");
            waits = false;
            try {
                for (int left = events.size(); left > 0; left--) {
                    runFirst();
                    afterEach.run();
                }
            } catch (RuntimeException | Error failure) {
                time.fail(failure);
                throw failure;
            } finally {
                waits = true;
            }
            if (!events.isEmpty()) schedule();
        }

        @Override
        public Timer after(long delayMs, Runnable event) {
            boolean[] cancelled = new boolean[1];
            afterMs(delayMs, () -> {
                if (!cancelled[0]) execute(event);
            });
            return () -> cancelled[0] = true;
        }

        @Override
        public long nowMs() {
            return time.nowMs();
        }
    }
}
