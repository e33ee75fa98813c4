package io.chronik.console;

import java.time.Duration;

/// A request waits, unless the node stops.
final class Pause {
    private Pause() {}

    static void of(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException stopping) {
            throw interrupted();
        }
    }

    static Refusal interrupted() {
        Thread.currentThread().interrupt();
        return new Refusal(503, "the node stops");
    }
}
