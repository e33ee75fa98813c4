package io.chronik.registry.validation;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Threads that validate batches. Connections take turns, one batch at a time, so a connection with slow
/// payloads occupies one thread however much it sends. A thread exists only while there is work. The queues are
/// bounded by the requests in flight.
final class ValidationWorkers implements AutoCloseable {
    private static final long IDLE_S = 30;

    private final ThreadPoolExecutor pool;

    /// The waiting tasks of each connection that has a turn in the pool. Guarded by this.
    private final Map<Long, Queue<Runnable>> waiting = new HashMap<>();

    ValidationWorkers(String threadPrefix, int threads) {
        pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name(threadPrefix, 1).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
    }

    /// Runs the tasks of one connection. They must not throw.
    Executor of(long connectionId) {
        return task -> {
            if (!waitsBehindOthers(connectionId, task)) schedule(connectionId, task);
        };
    }

    private synchronized boolean waitsBehindOthers(long connectionId, Runnable task) {
        Queue<Runnable> others = waiting.get(connectionId);
        if (others == null) waiting.put(connectionId, new ArrayDeque<>(0));
        else others.add(task);
        return others != null;
    }

    private void schedule(long connectionId, Runnable first) {
        try {
            pool.execute(() -> {
                first.run();
                Runnable next = next(connectionId);
                if (next != null) schedule(connectionId, next);
            });
        } catch (RejectedExecutionException closed) {
            // The node is stopping. Every accepted batch still gets its result.
            for (Runnable task = first; task != null; task = next(connectionId)) task.run();
        }
    }

    private synchronized @Nullable Runnable next(long connectionId) {
        Queue<Runnable> tasks = waiting.get(connectionId);
        Runnable next = tasks == null ? null : tasks.poll();
        if (next == null) waiting.remove(connectionId);
        return next;
    }

    @Override
    public void close() {
        pool.shutdown();
    }
}
