package io.chronik.admin.record;

import io.chronik.base.Backoff;
import io.chronik.protocol.Failure;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.jspecify.annotations.Nullable;

/// Repeats a request that fails with a `passing` exception, or with a [Failure] that has it as its cause.
public record Retries(Duration patience, Class<? extends RetriableException> passing) {
    private static final Backoff BACKOFF = new Backoff(10, 200);

    /// Throws the last failure. An attempt that throws `ThrottlingQuotaExceededException` itself has only been delayed
    /// by a quota, which does not count against the patience.
    public <T> T run(Supplier<T> attempt) {
        long deadlineNs = System.nanoTime() + patience.toNanos();
        for (long backoffMs = BACKOFF.firstMs(); ; backoffMs = BACKOFF.after(backoffMs)) {
            if (Thread.currentThread().isInterrupted()) throw new Failure("the read was interrupted");
            try {
                return attempt.get();
            } catch (ThrottlingQuotaExceededException e) {
                pause(Math.max(backoffMs, e.throttleTimeMs()));
                deadlineNs = System.nanoTime() + patience.toNanos();
            } catch (Failure | KafkaException e) {
                if (!passing.isInstance(causeOf(e)) || System.nanoTime() - deadlineNs >= 0) throw e;
                pause(backoffMs);
            }
        }
    }

    /// Runs `attempt` with retries, and throws a failure that names `subject`, which is being read.
    public <T> T run(String subject, Supplier<T> attempt) {
        try {
            return run(attempt);
        } catch (Failure | KafkaException e) {
            String reason = String.valueOf(e.getMessage());
            throw new Failure("Cannot read " + subject + ": " + reason + (reason.endsWith(".") ? "" : "."), causeOf(e));
        }
    }

    private static @Nullable Throwable causeOf(RuntimeException e) {
        return e instanceof Failure ? e.getCause() : e;
    }

    private static void pause(long ms) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }
}
