package io.chronik.net.listener;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A lock-free stack that hands completed requests from any thread to one event loop. Only the push that finds the
/// stack empty wakes the loop, so all responses of a group commit share one wake-up. Bounded by the requests in
/// flight.
final class CompletedRequests {
    private final AtomicReference<@Nullable InFlightRequest> top = new AtomicReference<>();

    /// Returns true if the stack was empty, in which case the caller must wake the loop.
    boolean push(InFlightRequest request) {
        InFlightRequest below;
        do {
            below = top.get();
            request.below = below;
        } while (!top.compareAndSet(below, request));
        return below == null;
    }

    /// Removes all requests and returns them newest first, linked by `below`.
    @Nullable
    InFlightRequest takeAll() {
        return top.getAndSet(null);
    }
}
