package io.chronik.cli.security.tls;

import io.chronik.admin.Failure;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Waits for what a node does by itself soon after it was told.
final class Await {
    private static final long POLL_MS = 100;
    private static final long PATIENCE_SECONDS = 20;

    private Await() {}

    /// What `look` finds, as soon as it is not null; a failure with `complaint` when it never comes.
    static <T> T soon(String complaint, Supplier<@Nullable T> look) {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (true) {
            T found = look.get();
            if (found != null) return found;
            if (System.nanoTime() > endNs) throw new Failure(complaint);
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new Failure("interrupted", e);
            }
        }
    }
}
