package io.chronik.host.lane;

import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Adds carrier threads while no virtual thread gets to run, which ends a deadlock of pinned threads
/// (`docs/design/runtime.md`). Its own thread must neither load a class from a jar nor log, because either could wait
/// for that deadlock.
public final class CarrierWatchdog implements Runnable {
    private static final int CARRIERS_PER_ROUND = 32;

    private final Duration interval;

    /// It acts after one or two times `interval`.
    public CarrierWatchdog(Duration interval) {
        this.interval = interval;
    }

    /// Returns when the thread is interrupted.
    @Override
    public void run() {
        ForkJoinPool scheduler = null;
        while (true) {
            try {
                Thread.sleep(interval);
                if (scheduler == null) scheduler = findScheduler();
                if (scheduler != null && isStuck(scheduler)) addCarriers(scheduler);
            } catch (OutOfMemoryError _) {
                // Reaching the system's limit on threads must not end the node's main thread.
            } catch (InterruptedException _) {
                // Not with `Interruptible`, which would be loaded from a jar.
                Thread.currentThread().interrupt();
                return;
            }
        }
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

    /// A probe alone cannot tell, because a busy worker keeps to one queue for as long as that has tasks.
    boolean isStuck(ForkJoinPool scheduler) throws InterruptedException {
        if (!scheduler.hasQueuedSubmissions() && scheduler.getQueuedTaskCount() == 0) return false;
        long taken = scheduler.getStealCount();
        Future<?> probe = scheduler.submit(() -> {});
        Thread.sleep(interval);
        return !probe.isDone() && scheduler.getStealCount() == taken;
    }

    private static void addCarriers(ForkJoinPool scheduler) {
        Thread.startVirtualThread(() -> LoggerFactory.getLogger(CarrierWatchdog.class)
                .info("all carriers of virtual threads were busy or pinned; more were started"));
        // Each runs queued tasks until there are none. A higher parallelism would not start a worker for them.
        for (int i = 0; i < CARRIERS_PER_ROUND; i++)
            Thread.ofPlatform()
                    .name("chronik-extra-carrier")
                    .daemon()
                    .start(() -> scheduler.awaitQuiescence(0, TimeUnit.SECONDS));
    }
}
