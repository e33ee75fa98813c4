package io.chronik.http.protocol;

import java.time.Duration;

/// Suspends the virtual thread of a request. Closing the port interrupts it, which ends the request.
public final class Pause {
    private Pause() {}

    public static void of(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException stopping) {
            throw interrupted();
        }
    }

    /// The error for a request whose thread was interrupted. Restores the interrupt flag.
    public static HttpError interrupted() {
        Thread.currentThread().interrupt();
        return new HttpError(503, "this node is shutting down");
    }
}
