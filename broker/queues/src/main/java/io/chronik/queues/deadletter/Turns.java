package io.chronik.queues.deadletter;

import io.chronik.base.Lane;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Limits how many tasks hold records in memory at a time. The others wait in order, each at most once.
/// Thread-safe.
public final class Turns {
    private final Lane lane;
    private final Queue<Turn> waiting = new ArrayDeque<>();
    private int free;

    private record Turn(int weight, Runnable holder) {}

    public Turns(Lane lane, int count) {
        this.lane = lane;
        this.free = count;
    }

    /// Starts `task` when it is its turn, which ends with the task. It must not block.
    public <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> task) {
        CompletableFuture<Void> granted = new CompletableFuture<>();
        CompletableFuture<T> result = granted.thenCompose(_ -> task.get()).whenComplete((_, _) -> release(1));
        take(1, () -> granted.complete(null));
        return result;
    }

    /// Runs `holder` when it is its turn. It must not block, and must lead to exactly one [#release].
    ///
    /// @param weight how many of the turns it takes
    void take(int weight, Runnable holder) {
        lane.execute(() -> {
            waiting.add(new Turn(weight, holder));
            grant();
        });
    }

    void release(int weight) {
        lane.execute(() -> {
            free += weight;
            grant();
        });
    }

    private void grant() {
        while (!waiting.isEmpty() && waiting.element().weight() <= free) {
            Turn next = waiting.remove();
            free -= next.weight();
            next.holder().run();
        }
    }
}
