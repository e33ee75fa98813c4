package io.chronik.registry.service;

import io.chronik.registry.store.Deadline;
import io.chronik.registry.store.RegistryUnavailableException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The threads for reads that parse schemas, such as compatibility checks. On a virtual thread, a slow parse would
/// keep its carrier from all other HTTP requests. The threads end when they are idle. Thread-safe.
final class ParserThreads implements AutoCloseable {
    private static final int THREADS = 2;
    private static final int MAX_WAITING = 256;
    private static final long IDLE_S = 60;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_S,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().name("chronik-registry-parser-", 1).daemon().factory());

    ParserThreads() {
        threads.allowCoreThreadTimeOut(true);
    }

    /// Blocks until `work` is done.
    ///
    /// @throws RegistryUnavailableException if too much work waits, or `deadline` passes
    <T> T run(Callable<T> work, Deadline deadline) {
        Future<T> result;
        try {
            result = threads.submit(work);
        } catch (RejectedExecutionException full) {
            throw new RegistryUnavailableException(
                    RegistryUnavailableException.TIMED_OUT,
                    MAX_WAITING + " requests wait for schemas to be parsed; try again");
        }
        try {
            return deadline.await(result, "parsing the schema");
        } finally {
            result.cancel(false);
        }
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
