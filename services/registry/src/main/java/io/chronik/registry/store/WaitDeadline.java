package io.chronik.registry.store;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaException;

/// The time until which a thread of the registry waits for something. Never use it on an event loop or a lane.
///
/// @param atNs on the monotonic clock
public record WaitDeadline(long atNs) {
    /// Enough for a failover on an overloaded cluster.
    private static final long REQUEST_MS = 15_000;
    private static final long CHECK_INTERVAL_MS = 50;

    public static WaitDeadline in(long delayMs) {
        return new WaitDeadline(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs));
    }

    /// The deadline for a client's request that begins now.
    public static WaitDeadline ofRequest() {
        return in(REQUEST_MS);
    }

    public int remainingMs() {
        return (int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(atNs - System.nanoTime()));
    }

    public boolean hasPassed() {
        return remainingMs() == 0;
    }

    /// Waits a moment before the next attempt, or throws `failure` if no time is left for one.
    public void backOff(RegistryUnavailableException failure) {
        if (remainingMs() <= CHECK_INTERVAL_MS || Thread.currentThread().isInterrupted()) {
            throw failure;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_INTERVAL_MS));
    }

    public <T> T await(Future<T> result, String what) {
        return await(result, what, () -> true);
    }

    /// @param what the subject of an error message, such as `the request to node 2`
    /// @param canSucceed ends the wait early, for instance when another node has become the leader
    /// @throws RegistryUnavailableException unless `result` completes normally in time
    public <T> T await(Future<T> result, String what, BooleanSupplier canSucceed) {
        do {
            try {
                return result.get(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException notYet) {
                if (!canSucceed.getAsBoolean()) {
                    throw RegistryUnavailableException.noLeader(what + " was overtaken by a change in the cluster");
                }
            } catch (ExecutionException failed) {
                throw switch (failed.getCause()) {
                    case RegistryUnavailableException known -> known;
                    case KafkaException ofNetwork ->
                        RegistryUnavailableException.noLeader(what + " failed: " + ofNetwork.getMessage());
                    case null, default -> new IllegalStateException(what + " failed", failed.getCause());
                };
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw RegistryUnavailableException.stopping();
            }
        } while (!hasPassed());
        throw new RegistryUnavailableException(RegistryUnavailableException.TIMED_OUT, what + " timed out");
    }
}
