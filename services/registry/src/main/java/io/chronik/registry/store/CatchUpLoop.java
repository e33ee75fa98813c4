package io.chronik.registry.store;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.registry.state.RegistryState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The thread that keeps this node's copy current. It catches up whenever somebody waits for that, and otherwise
/// twice a second. All who begin to wait during one attempt share the next, so any number of requests for unknown
/// ids costs the leader one request at a time. Thread-safe.
public final class CatchUpLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUpLoop.class);
    private static final long POLL_MS = 500;
    private static final long RETRY_MS = 50;

    /// One attempt to catch up. It blocks, and throws [RegistryUnavailableException] if it is worth repeating.
    @FunctionalInterface
    public interface Attempt {
        /// @param confirms whether the result must have every change that has been acknowledged
        RegistryState run(boolean confirms);
    }

    private record Waiters(CompletableFuture<RegistryState> result, WaitDeadline deadline) {}

    private final Attempt attempt;
    private final RateLimitedLogger failures = new RateLimitedLogger(LOG, Level.ERROR);
    /// The readers who waited before the current attempt began. Used by the loop's thread only.
    private final List<Waiters> served = new ArrayList<>();

    private volatile boolean isStarted;
    private volatile boolean isClosed;
    /// The readers who wait for the next attempt. Guarded by this.
    private @Nullable Waiters next;

    public CatchUpLoop(Attempt attempt) {
        this.attempt = attempt;
    }

    /// Idempotent and cheap.
    public void start() {
        if (isStarted) {
            return;
        }
        synchronized (this) {
            if (!isStarted) {
                isStarted = true;
                Thread.ofPlatform().name("chronik-registry-follower").daemon().start(this::run);
            }
        }
    }

    /// See [RegistryView#catchUp()].
    public synchronized CompletableFuture<RegistryState> catchUp() {
        if (isClosed) {
            return CompletableFuture.failedFuture(RegistryUnavailableException.stopping());
        }
        start();
        if (next == null) {
            next = new Waiters(new CompletableFuture<>(), WaitDeadline.ofRequest());
            notifyAll();
        }
        return next.result.copy();
    }

    private void run() {
        runAttempt();
        while (awaitTurn()) {
            runAttempt();
        }
        served.forEach(waiters -> waiters.result.completeExceptionally(RegistryUnavailableException.stopping()));
    }

    /// Returns false when the loop is closed.
    @SuppressWarnings("WaitNotInLoop") // An early wake-up only brings an attempt forward.
    private synchronized boolean awaitTurn() {
        try {
            if (!isClosed && (next == null || !served.isEmpty())) {
                wait(served.isEmpty() ? POLL_MS : RETRY_MS);
            }
        } catch (InterruptedException interrupted) {
            isClosed = true;
        }
        admitWaiters();
        return !isClosed;
    }

    private synchronized void admitWaiters() {
        if (next != null) {
            served.add(next);
            next = null;
        }
    }

    private void runAttempt() {
        admitWaiters();
        try {
            RegistryState state = attempt.run(!served.isEmpty());
            served.forEach(waiters -> waiters.result.complete(state));
        } catch (RegistryUnavailableException unavailable) {
            served.stream()
                    .filter(waiters -> waiters.deadline.hasPassed())
                    .forEach(waiters -> waiters.result.completeExceptionally(unavailable));
        } catch (RuntimeException unreadable) {
            if (!isClosed) {
                failures.line().setCause(unreadable).log("the schema registry's topic cannot be read");
            }
            var failure = new RegistryUnavailableException(
                    RegistryUnavailableException.STORE_FAILED, "its topic cannot be read: " + unreadable.getMessage());
            served.forEach(waiters -> waiters.result.completeExceptionally(failure));
        }
        served.removeIf(waiters -> waiters.result.isDone());
    }

    /// Does not interrupt the thread, because that would close the log file that it may be reading.
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
