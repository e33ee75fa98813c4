package io.chronik.it.crash;

import io.chronik.harness.Deadline;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A client that runs on its own thread, through all crashes of the node, until it is told to stop.
abstract class Load implements AutoCloseable {
    private static final long BACKOFF_NS = 5_000_000;
    private static final long SLOW_PAUSE_NS = 25_000_000;

    private final AtomicBoolean running = new AtomicBoolean(true);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final String name;
    private @Nullable Thread thread;
    private volatile OptionalLong slowFromNs = OptionalLong.empty();

    Load(String name) {
        this.name = name;
    }

    final Load start() {
        thread = Thread.ofPlatform().name(name).start(() -> {
            try {
                work();
            } catch (RuntimeException | AssertionError e) {
                failure.set(e);
            }
        });
        return this;
    }

    /// Runs until [#isRunning] says no.
    abstract void work();

    final boolean isRunning() {
        return running.get();
    }

    final String name() {
        return name;
    }

    /// A producer sends as fast as it can for `time`, and then slowly until the next call.
    final void slowDownAfter(Duration time) {
        slowFromNs = OptionalLong.of(System.nanoTime() + time.toNanos());
    }

    /// A producer calls this before each record.
    final void pace() {
        OptionalLong fromNs = slowFromNs;
        if (fromNs.isPresent() && System.nanoTime() - fromNs.getAsLong() > 0) LockSupport.parkNanos(SLOW_PAUSE_NS);
    }

    /// The node is away: another attempt soon.
    static void backOff() {
        LockSupport.parkNanos(BACKOFF_NS);
    }

    /// What ended the work before its time.
    final @Nullable Throwable failure() {
        return failure.get();
    }

    final void stop() {
        running.set(false);
    }

    /// Ends at once whatever is under way: the cluster will not answer any more. Nothing when it has ended.
    final void abandon() {
        stop();
        if (thread != null) thread.interrupt();
    }

    @Override
    public void close() {
        stop();
        try {
            if (thread != null) {
                thread.join(Deadline.ms());
                if (thread.isAlive()) {
                    failure.compareAndSet(null, new AssertionError(name + " does not end"));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
