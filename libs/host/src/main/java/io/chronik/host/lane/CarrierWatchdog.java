package io.chronik.host.lane;

import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Adds carrier threads while no virtual thread gets to run, which ends a deadlock of pinned threads
/// (`docs/design/runtime.md`). Its own thread must neither load a class from a jar nor log, because either could wait
/// for that deadlock.
public final class CarrierWatchdog implements Runnable {
    private static final int EXTRA_CARRIERS = 256;
    private static final int MAX_EMPTY_TASKS = 1 << 18;

    private final Duration interval;

    /// It acts after one or two times `interval`.
    public CarrierWatchdog(Duration interval) {
        this.interval = interval;
    }

    /// Returns when the thread is interrupted.
    @Override
    public void run() {
        Interruptible.await(() -> {
            ForkJoinPool scheduler = null;
            while (true) {
                try {
                    Thread.sleep(interval);
                    if (scheduler == null) scheduler = findScheduler();
                    if (scheduler != null && (scheduler.hasQueuedSubmissions() || scheduler.getQueuedTaskCount() > 0))
                        ensureProgress(scheduler);
                } catch (OutOfMemoryError _) {
                    // Reaching the system's limit on threads must not end the node's main thread.
                }
            }
        });
    }

    /// Null until a virtual thread runs. `VirtualThreadSchedulerMXBean` would start the scheduler, and JMX too.
    private static @Nullable ForkJoinPool findScheduler() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) root = root.getParent();
        Thread[] threads = new Thread[root.activeCount()];
        root.enumerate(threads);
        for (Thread thread : threads)
            if (thread instanceof ForkJoinWorkerThread worker
                    && worker.getClass().getName().equals("jdk.internal.misc.CarrierThread")) return worker.getPool();
        return null;
    }

    private void ensureProgress(ForkJoinPool scheduler) throws InterruptedException {
        Future<?> probe = scheduler.submit(() -> {});
        Thread.sleep(interval);
        if (probe.isDone()) return;
        int normal = scheduler.setParallelism(scheduler.getParallelism() + EXTRA_CARRIERS);
        try {
            Thread.startVirtualThread(() -> LoggerFactory.getLogger(CarrierWatchdog.class)
                    .info("all carriers of virtual threads were busy or pinned; more were started"));
            do {
                startCarrier(scheduler, probe);
                Thread.sleep(interval);
            } while (!probe.isDone());
        } finally {
            scheduler.setParallelism(normal);
        }
    }

    /// The pool starts a worker only for a task that enters an empty queue or fills one. That worker starts the next.
    private static void startCarrier(ForkJoinPool scheduler, Future<?> probe) {
        int active = scheduler.getActiveThreadCount();
        while (!probe.isDone()
                && scheduler.getActiveThreadCount() == active
                && scheduler.getQueuedSubmissionCount() < MAX_EMPTY_TASKS) scheduler.execute(() -> {});
    }
}
