package io.chronik.cli.security.tls;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Polls for a change that a node applies asynchronously.
final class Await {
    private static final long POLL_MS = 100;
    private static final long TIMEOUT_SECONDS = 20;

    private Await() {}

    /// Returns the first non-null result of `poll`. Throws a `Failure` with `timeoutMessage` if none arrives in
    /// time.
    static <T> T soon(String timeoutMessage, Supplier<@Nullable T> poll) {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (true) {
            T found = poll.get();
            if (found != null) return found;
            if (System.nanoTime() > endNs) throw new Failure(timeoutMessage);
            AdminResults.pause(POLL_MS);
        }
    }
}
