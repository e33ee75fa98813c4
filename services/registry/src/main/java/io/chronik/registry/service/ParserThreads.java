package io.chronik.registry.service;

import io.chronik.host.lane.FairQueue;
import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.registry.store.WaitDeadline;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The threads for reads that parse schemas, such as compatibility checks. On a virtual thread, a slow parse would
/// keep its carrier from all other HTTP requests. The threads end when they are idle. Thread-safe.
final class ParserThreads implements AutoCloseable {
    private static final long HEAP_MIB = Runtime.getRuntime().maxMemory() >> 20;
    static final int THREADS =
            Math.clamp(Math.min(Runtime.getRuntime().availableProcessors() / 2, HEAP_MIB / 512), 2, Integer.MAX_VALUE);
    static final int MAX_WAITING = Math.clamp(HEAP_MIB / 2, 256, Integer.MAX_VALUE);
    private static final long IDLE_S = 60;

    private final FairQueue queue = new FairQueue(THREADS, MAX_WAITING);
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_S,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("chronik-registry-parser-", 1).daemon().factory());

    ParserThreads() {
        threads.allowCoreThreadTimeOut(true);
    }

    /// Blocks until `work` is done.
    ///
    /// @throws RegistryUnavailableException if too much work waits, or `deadline` passes
    <T> T run(Object client, Callable<T> work, WaitDeadline deadline) {
        FairQueue.Turn turn = queue.enter(client);
        if (!turn.await(deadline.remainingMs())) {
            queue.leave(turn);
            throw new RegistryUnavailableException(
                    RegistryUnavailableException.TIMED_OUT,
                    "too many requests wait for schemas to be parsed; try again");
        }
        try {
            Future<T> result = threads.submit(() -> {
                try {
                    return work.call();
                } finally {
                    queue.leave(turn);
                }
            });
            return deadline.await(result, "parsing the schema");
        } catch (RejectedExecutionException closed) {
            queue.leave(turn);
            throw RegistryUnavailableException.stopping();
        }
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
