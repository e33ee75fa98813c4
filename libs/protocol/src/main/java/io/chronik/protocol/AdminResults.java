package io.chronik.protocol;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;

/// Waits for the futures of Kafka's clients, and turns their exceptions into one-line messages.
public final class AdminResults {
    private AdminResults() {}

    /// Returns the future's result, or throws a [Failure] with a one-line reason.
    public static <T> T await(Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new Failure(reason(cause), cause);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /// Returns the future's result, or empty if it fails or the wait is interrupted.
    public static <T> Optional<T> find(Future<T> future) {
        return find(future, Long.MAX_VALUE);
    }

    /// The result, which is also empty if there is none within `timeoutMs`.
    public static <T> Optional<T> find(Future<T> future, long timeoutMs) {
        try {
            return Optional.ofNullable(future.get(timeoutMs, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | java.util.concurrent.TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /// Waits for the future, and returns why it failed.
    public static Optional<Throwable> errorOf(Future<?> future) {
        try {
            future.get();
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.of(e.getCause() == null ? e : e.getCause());
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /// Sleeps between two polls of the cluster.
    public static void pause(long delayMs) {
        try {
            TimeUnit.MILLISECONDS.sleep(delayMs);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static Failure interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new Failure("interrupted", cause);
    }

    /// Returns one item's result from a response for several items.
    public static <K, V> V resultFor(K key, Map<K, V> responses) {
        V response = responses.get(key);
        if (response == null) {
            throw new Failure("the cluster's response has no result for " + key);
        }
        return response;
    }

    /// Kafka's error name and the message, such as `TOPIC_ALREADY_EXISTS: Topic 'a' already exists.`
    public static String reason(Throwable error) {
        // For "Failed to create new KafkaAdminClient", the reason is in the cause.
        if (error.getClass() == KafkaException.class && error.getCause() instanceof KafkaException cause) {
            return reason(cause);
        }
        if (error instanceof SslAuthenticationException tls) {
            return TlsFailure.reason(tls);
        }
        String message = String.valueOf(error.getMessage()).lines().findFirst().orElse("");
        // The same holds for "Failed to load SSL keystore".
        if (message.startsWith("Failed to load") && error.getCause() != null) {
            return message + ": " + reason(error.getCause());
        }
        if (error instanceof TimeoutException) {
            return "timeout: " + message;
        }
        if (error instanceof ApiException) {
            return errorName(error) + ": " + message;
        }
        return message.isEmpty() ? error.getClass().getSimpleName() : message;
    }

    private static String errorName(Throwable error) {
        return Errors.forException(error).name();
    }
}
