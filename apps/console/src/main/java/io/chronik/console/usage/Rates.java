package io.chronik.console.usage;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Turns repeated readings of counters into rates, and forgets the counters that nobody reads. Thread-safe.
public final class Rates {
    private static final long MIN_WINDOW_MS = 2_000;

    /// The rate of a counter that is read often covers one to two of these.
    private static final long WINDOW_MS = 15_000;

    private static final long MAX_AGE_MS = 60_000;

    private record Reading(long timeMs, long count) {}

    /// `next` will replace `start`.
    private record Window(Reading start, Reading next) {}

    private Map<Object, Window> windows = new HashMap<>();

    /// Monotonic.
    public static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /// Null without a recent earlier reading, and if the counter has gone back.
    synchronized @Nullable Double perSecond(Object counter, long count, long timeMs) {
        if (windows.isEmpty()) scheduleSweep();
        Reading now = new Reading(timeMs, count);
        Window window = advanced(windows.get(counter), now);
        windows.put(counter, window);
        long elapsedMs = timeMs - window.start.timeMs;
        return elapsedMs < MIN_WINDOW_MS ? null : Double.valueOf(1000.0 * (count - window.start.count) / elapsedMs);
    }

    private static Window advanced(@Nullable Window window, Reading now) {
        if (window == null || now.count < window.next.count || now.timeMs - window.next.timeMs > MAX_AGE_MS)
            return new Window(now, now);
        return now.timeMs - window.next.timeMs < WINDOW_MS ? window : new Window(window.next, now);
    }

    private void scheduleSweep() {
        CompletableFuture.delayedExecutor(MAX_AGE_MS, TimeUnit.MILLISECONDS).execute(this::sweep);
    }

    private synchronized void sweep() {
        long oldestMs = nowMs() - MAX_AGE_MS;
        windows.values().removeIf(window -> window.next.timeMs < oldestMs);
        if (windows.isEmpty()) windows = new HashMap<>(); // Frees the table.
        else scheduleSweep();
    }
}
