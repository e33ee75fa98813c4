package io.chronik.sql.copies.node;

import io.chronik.host.isolation.Causes;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The tasks of one kind that are failing, and when each is tried again. Thread-safe.
final class Failures<K> {
    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);
    private static final long MIN_BACKOFF_MS = 100;
    private static final long MAX_BACKOFF_MS = 30_000;
    /// Shorter failures are not logged: most are races with retention or an election.
    private static final long QUIET_MS = 3_000;

    private final Function<K, String> describe;
    private final LongSupplier clockMs;
    private final Runnable onFailure;
    private final Map<K, Failing> failing = new ConcurrentHashMap<>();

    private record Failing(long sinceMs, long lastMs, long retryMs, String message) {}

    interface Task {
        /// Returns whether it has changed anything.
        boolean run() throws IOException;
    }

    /// @param describe says what a task does, such as `write the Parquet copies of orders-0`
    Failures(Function<K, String> describe, LongSupplier clockMs, Runnable onFailure) {
        this.describe = describe;
        this.clockMs = clockMs;
        this.onFailure = onFailure;
    }

    /// Runs the task unless it has failed a moment ago, and returns whether it has changed anything.
    boolean attempt(K key, Task task) {
        Failing before = failing.get(key);
        if (before != null && clockMs.getAsLong() < before.retryMs()) return false;
        try {
            boolean hasChanged = task.run();
            failing.remove(key);
            return hasChanged;
        } catch (IOException | RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) return false;
            if (Causes.isLinkage(e)) throw new IllegalStateException("cannot " + describe.apply(key), e);
            String reason = e instanceof Failure ? String.valueOf(e.getMessage()) : e.toString();
            String message = "Cannot " + describe.apply(key) + ": "
                    + reason.replaceAll("\\s+", " ").replaceAll("\\.$", "") + ".";
            long nowMs = clockMs.getAsLong();
            long sinceMs = before == null ? nowMs : before.sinceMs();
            if (before != null && before.lastMs() - sinceMs < QUIET_MS && nowMs - sinceMs >= QUIET_MS)
                LOG.atWarn().log(message);
            long backoffMs = Math.clamp(nowMs - sinceMs, MIN_BACKOFF_MS, MAX_BACKOFF_MS);
            failing.put(key, new Failing(sinceMs, nowMs, nowMs + backoffMs, message));
            onFailure.run();
            return false;
        }
    }

    boolean isFailing(K key) {
        return failing.containsKey(key);
    }

    void forget(K key) {
        failing.remove(key);
    }

    void retain(Set<K> keys) {
        failing.keySet().retainAll(keys);
    }

    /// The message of the task that has been failing for longest, if that is at least `minMs`.
    Optional<String> oldest(long minMs) {
        return failing.values().stream()
                .filter(each -> each.lastMs() - each.sinceMs() >= minMs)
                .min(Comparator.comparingLong(Failing::sinceMs))
                .map(Failing::message);
    }
}
