package io.chronik.host.liveness;

import io.chronik.base.Lane;

/// Measures how long a peer has been silent, counting only the time in which this process could have heard it.
///
/// A [LoadMonitor] ticks the clock. Between two ticks it advances by at most one step, so a pause of this process is
/// skipped, and it runs slower by the factor of the last tick. A clock that never ticked shows real time.
///
/// Any thread may read it. A reading that races with a tick may be a few milliseconds ahead of the next one.
public final class LoadAwareClock {
    private record Tick(long realMs, double countedMs, long maxStepMs, int factor) {
        double at(long nowMs) {
            return countedMs + (double) Math.min(nowMs - realMs, maxStepMs) / factor;
        }
    }

    private volatile Tick last = new Tick(0, 0, Long.MAX_VALUE, 1);

    private LoadAwareClock() {}

    /// A clock that shows real time, unless a [LoadMonitor] ticks it.
    public static LoadAwareClock realTime() {
        return new LoadAwareClock();
    }

    /// The clock's reading at the monotonic time `nowMs`.
    public long at(long nowMs) {
        return (long) last.at(nowMs);
    }

    /// How many times longer than configured a timeout on this clock currently takes; at least 1.
    public int factor() {
        return last.factor;
    }

    /// `lane`, with this clock as its time and for its timers.
    public Lane on(Lane lane) {
        return new ClockedLane(lane);
    }

    /// One thread at a time.
    void tick(long nowMs, long maxStepMs, int factor) {
        last = new Tick(nowMs, last.at(nowMs), maxStepMs, factor);
    }

    private final class ClockedLane implements Lane {
        private final Lane real;

        ClockedLane(Lane real) {
            this.real = real;
        }

        @Override
        public void execute(Runnable event) {
            real.execute(event);
        }

        @Override
        public Timer after(long delayMs, Runnable event) {
            Countdown countdown = new Countdown(nowMs() + delayMs, event);
            countdown.pending = real.after(delayMs, countdown);
            return countdown;
        }

        @Override
        public long aligned(long delayMs) {
            return real.aligned(delayMs);
        }

        @Override
        public long nowMs() {
            return at(real.nowMs());
        }

        /// Waits in real time, and again for what is left on the clock.
        private final class Countdown implements Timer, Runnable {
            private final long deadlineMs;
            private final Runnable event;
            private volatile Timer pending = () -> {};
            private volatile boolean cancelled;

            Countdown(long deadlineMs, Runnable event) {
                this.deadlineMs = deadlineMs;
                this.event = event;
            }

            @Override
            public void run() {
                if (cancelled) return;
                long leftMs = deadlineMs - nowMs();
                if (leftMs > 0) pending = real.after(leftMs, this);
                else event.run();
            }

            @Override
            public void cancel() {
                cancelled = true;
                pending.cancel();
            }
        }
    }
}
