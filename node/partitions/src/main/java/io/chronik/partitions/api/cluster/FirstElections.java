package io.chronik.partitions.api.cluster;

import io.chronik.base.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Waits for the elections that follow a crash of the whole cluster, which end a moment after a node begins to serve.
/// Callers wait only during the second after the first of them, so a partition that stays without a leader delays
/// nobody for long. Its state is owned by one lane.
final class FirstElections {
    private record Waiter(BooleanSupplier isElected, CompletableFuture<Void> done) {}

    private final Lane lane;

    /// Bounded by the requests of one second.
    private final List<Waiter> waiters = new ArrayList<>();

    private boolean hasBegun;
    private boolean hasEnded;

    FirstElections(Lane lane) {
        this.lane = lane;
    }

    /// Completes on the lane once `isElected` holds, or the second is over.
    CompletableFuture<Void> awaited(BooleanSupplier isElected) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        lane.execute(() -> {
            if (!hasBegun) lane.after(LeaderChecks.MAX_WAIT_MS, this::end);
            hasBegun = true;
            release(new Waiter(isElected, done));
        });
        return done;
    }

    /// The image has changed.
    void onImage() {
        lane.execute(this::releaseAll);
    }

    private void end() {
        hasEnded = true;
        releaseAll();
    }

    private void releaseAll() {
        List<Waiter> taken = List.copyOf(waiters);
        waiters.clear();
        taken.forEach(this::release);
    }

    private void release(Waiter waiter) {
        if (hasEnded || waiter.isElected.getAsBoolean()) waiter.done.complete(null);
        else waiters.add(waiter);
    }
}
