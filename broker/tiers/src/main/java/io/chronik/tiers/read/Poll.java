package io.chronik.tiers.read;

import io.chronik.base.Lane;
import io.chronik.log.read.NotLoaded;
import java.util.concurrent.CompletableFuture;

/// Wakes the reads that wait for a newer view of their partition. They share one timer. Thread-safe.
final class Poll {
    private final Lane timers;
    private final long intervalMs;
    private CompletableFuture<Void> next = CompletableFuture.completedFuture(null);

    Poll(Lane timers, long intervalMs) {
        this.timers = timers;
        this.intervalMs = intervalMs;
    }

    synchronized NotLoaded later() {
        if (next.isDone()) {
            CompletableFuture<Void> due = new CompletableFuture<>();
            var _ = timers.after(intervalMs, () -> due.complete(null));
            next = due;
        }
        return new NotLoaded(next);
    }
}
