package io.chronik.search.node;

import io.chronik.search.mapping.SearchRefused;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Limits the searches that run at a time, and those that wait. Thread-safe.
final class SearchSlots {
    private static final long MAX_WAIT_MS = 10_000;

    private final Semaphore admitted;
    private final Semaphore running;

    SearchSlots(int concurrent, int queued) {
        admitted = new Semaphore(concurrent + queued);
        running = new Semaphore(concurrent, true);
    }

    /// @throws SearchRefused if the queue is full, or the search has waited too long
    <T> T run(Supplier<T> search) {
        if (!admitted.tryAcquire()) throw busy();
        try {
            if (!running.tryAcquire(MAX_WAIT_MS, TimeUnit.MILLISECONDS)) throw busy();
            try {
                return search.get();
            } finally {
                running.release();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw SearchErrors.unavailable("The node is shutting down.");
        } finally {
            admitted.release();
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
