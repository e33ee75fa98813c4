package io.chronik.queues.deadletter;

import io.chronik.base.Lane;
import java.util.ArrayDeque;
import java.util.Queue;

/// Limits how many outboxes of a node hold records in memory at a time. The others wait in order, each at most once.
/// Thread-safe.
final class Turns {
    private final Lane lane;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int free;

    Turns(Lane lane, int count) {
        this.lane = lane;
        this.free = count;
    }

    /// Runs `holder` when it is its turn. It must not block, and must lead to exactly one [#release].
    void take(Runnable holder) {
        lane.execute(() -> {
            waiting.add(holder);
            grant();
        });
    }

    void release() {
        lane.execute(() -> {
            free++;
            grant();
        });
    }

    private void grant() {
        if (free == 0 || waiting.isEmpty()) return;
        free--;
        waiting.remove().run();
    }
}
