package io.chronik.security.sasl;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// Runs authentication steps on virtual threads, so that event loops never hash passwords or block. At most half of
/// the processors compute hashes at a time. Each connection has at most one step running, so there are never more
/// threads than connections.
final class AuthenticationThreads implements AutoCloseable {
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("chronik-login-", 1).factory());
    private final Semaphore hashing =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

    void start(Runnable step) {
        try {
            threads.execute(step);
        } catch (RejectedExecutionException closing) {
            // The node is stopping, and the connection with it.
        }
    }

    /// Runs CPU-intensive `work` once a hashing permit is free.
    <T> T hash(Supplier<T> work) {
        hashing.acquireUninterruptibly();
        try {
            return work.get();
        } finally {
            hashing.release();
        }
    }

    /// Abandons the steps in progress. Their connections have been closed before.
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
