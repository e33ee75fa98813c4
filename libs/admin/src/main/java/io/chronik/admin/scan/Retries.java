package io.chronik.admin.scan;

import io.chronik.admin.Failure;
import io.chronik.base.Backoff;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;

/// Repeats a request that fails for a passing reason.
record Retries(Duration patience) {
    private static final Backoff BACKOFF = new Backoff(10, 200);

    /// A quota delays the request. That does not count against the patience.
    static final class Throttled extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final int throttleMs;

        Throttled(int throttleMs) {
            super(null, null, false, false);
            this.throttleMs = throttleMs;
        }
    }

    /// @param subject what is being read, for the message of the failure
    <T> T run(String subject, Supplier<T> attempt) {
        long deadlineNs = System.nanoTime() + patience.toNanos();
        for (long backoffMs = BACKOFF.firstMs(); ; backoffMs = BACKOFF.after(backoffMs)) {
            if (Thread.currentThread().isInterrupted())
                throw new Failure("The read of " + subject + " was interrupted.");
            try {
                return attempt.get();
            } catch (Throttled e) {
                pause(Math.max(backoffMs, e.throttleMs));
                deadlineNs = System.nanoTime() + patience.toNanos();
            } catch (Failure | KafkaException e) {
                Throwable cause = e instanceof Failure ? e.getCause() : e;
                if (!(cause instanceof RetriableException) || System.nanoTime() - deadlineNs >= 0) {
                    String reason = String.valueOf(e.getMessage());
                    throw new Failure(
                            "Cannot read " + subject + ": " + reason + (reason.endsWith(".") ? "" : "."), cause);
                }
                pause(backoffMs);
            }
        }
    }

    private static void pause(long ms) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }
}
