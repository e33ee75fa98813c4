package io.chronik.search.node;

import io.chronik.host.lane.FairQueue;
import io.chronik.search.mapping.SearchRefused;
import java.util.function.Supplier;

/// Limits the searches that run at a time, and those that wait. Thread-safe.
final class SearchSlots {
    private static final long MAX_WAIT_MS = 10_000;

    private final FairQueue queue;

    SearchSlots(int concurrent, int queued) {
        queue = new FairQueue(concurrent, queued);
    }

    /// @throws SearchRefused if the queue is full, or the search has waited too long
    <T> T run(Object client, Supplier<T> search) {
        FairQueue.Turn turn = queue.enter(client);
        try {
            if (turn.await(MAX_WAIT_MS)) return search.get();
            if (Thread.currentThread().isInterrupted()) throw SearchErrors.unavailable("The node is shutting down.");
            throw busy();
        } finally {
            queue.leave(turn);
        }
    }

    private static SearchRefused busy() {
        return new SearchRefused(
                429,
                "es_rejected_execution_exception",
                "The node is busy with other searches (" + SearchSettings.CONCURRENT + ", " + SearchSettings.QUEUED
                        + "). Try again.");
    }
}
