package io.chronik.host.lane;

import io.chronik.base.Lane;
import io.chronik.host.isolation.FeatureGuard;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates [lanes][Lane] and owns the threads behind them: one timer, and a few workers for blocking work and for
/// lanes that have used up their turn.
///
/// An event that throws may have left its lane's state inconsistent. So `onFailure` is called with the lane's name
/// and the cause, and the node stops.
public final class Lanes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Lanes.class);
    private static final long GRID_MS = 500;
    /// Long timers end on multiples of this, so that those of thousands of waiting fetches share their wake-ups.
    private static final long SLACK_NS = 4_000_000;

    private final ExecutorService workers;

    /// This executor's thread exists only while there is work.
    private final ThreadPoolExecutor background;

    /// The threads of both exist only while there is work. Their queues are bounded by the requests in flight.
    private final ThreadPoolExecutor diskReaders;

    private final ThreadPoolExecutor pacedReaders;

    private final ScheduledThreadPoolExecutor timer;
    private final BiConsumer<String, Throwable> onFailure;
    private final FeatureGuard guard;

    public Lanes(BiConsumer<String, Throwable> onFailure) {
        this.onFailure = onFailure;
        guard = FeatureGuard.REQUIRED;
        ThreadCounts counts = ThreadCounts.ofThisProcess();
        workers = Executors.newFixedThreadPool(counts.workers(), named("chronik-worker-"));
        background = new ThreadPoolExecutor(
                1, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named("chronik-background-"));
        diskReaders = readers(counts.diskReaders(), "chronik-reader-");
        pacedReaders = readers(counts.diskReaders(), "chronik-paced-reader-");
        timer = new ScheduledThreadPoolExecutor(1, named("chronik-timer-"));
        background.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    private Lanes(Lanes shared, FeatureGuard guard) {
        this.guard = guard;
        onFailure = (_, failure) -> guard.disable(failure);
        workers = shared.workers;
        background = shared.background;
        diskReaders = shared.diskReaders;
        pacedReaders = shared.pacedReaders;
        timer = shared.timer;
    }

    /// The same threads for an optional feature. An event or a task that throws disables it, and the node goes on.
    public Lanes guardedBy(FeatureGuard feature) {
        return new Lanes(this, feature);
    }

    /// `name` appears in error logs.
    public Lane lane(String name) {
        return new CallerRunsLane(name, this, this::schedule);
    }

    /// A lane whose timers run on the thread of `clock`. Where a timer's work ends up on that thread anyway, this saves
    /// an idle node from waking a second thread.
    public Lane lane(String name, Lane clock) {
        return new CallerRunsLane(name, this, clock::after);
    }

    /// Threads for work that may block on the disk. Never interrupted.
    public Executor workers() {
        return guarded(workers);
    }

    /// Threads for reads from the disk, which must delay neither the event loops nor the workers. Never interrupted.
    /// Tasks that arrive after [#close] are dropped.
    public Executor diskReaders() {
        return guarded(diskReaders);
    }

    /// Like [#diskReaders], for reads that may wait for their turn on a slow disk, so that urgent ones do not queue
    /// behind them.
    public Executor pacedReaders() {
        return guarded(pacedReaders);
    }

    private Executor guarded(Executor threads) {
        return guard.isOptional() ? task -> threads.execute(() -> guard.run(task)) : threads;
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    long aligned(long delayMs) {
        boolean fits = delayMs > 0 && delayMs % GRID_MS == 0;
        return fits ? delayMs - Math.floorMod(nowMs(), GRID_MS) : delayMs;
    }

    void continueLater(Runnable turn) {
        try {
            workers.execute(turn);
        } catch (RejectedExecutionException closing) {
            turn.run(); // The node is stopping. Finish the accepted work on this thread.
        }
    }

    Lane.Timer schedule(long delayMs, Runnable event) {
        if (timer.isShutdown()) return () -> {};
        long delayNs = TimeUnit.MILLISECONDS.toNanos(delayMs);
        if (delayNs >= 100 * SLACK_NS && delayNs < Long.MAX_VALUE - SLACK_NS)
            delayNs += Math.floorMod(-(System.nanoTime() + delayNs), SLACK_NS);
        Future<?> scheduled = timer.schedule(event, delayNs, TimeUnit.NANOSECONDS);
        return () -> scheduled.cancel(false);
    }

    /// Runs `task` repeatedly on the background thread, with up to `pauseMs` before each run. Tasks never overlap.
    public void every(long pauseMs, Runnable task) {
        schedule(aligned(pauseMs), () -> background.execute(() -> runThen(task, () -> every(pauseMs, task))));
    }

    /// Like [#every], for a task that can take minutes. Each run has a new thread, and runs only if it `hasWork`.
    /// A change of `pauseMs` applies within five seconds. Neither supplier may block.
    /// Returns what makes the next run begin at once.
    public Runnable everyOnOwnThread(String name, LongSupplier pauseMs, BooleanSupplier hasWork, Runnable task) {
        LongTask repeated = new LongTask(this, named("chronik-" + name + "-"), pauseMs, hasWork, task);
        repeated.pause(0);
        return repeated::hurry;
    }

    void runThen(Runnable task, Runnable repeat) {
        if (guard.isDisabled()) return;
        try {
            guard.run(task);
        } catch (RuntimeException failure) {
            LOG.atError().setCause(failure).log("background task failed; will retry");
        }
        repeat.run();
    }

    void onEventFailed(String lane, Throwable failure) {
        onFailure.accept(lane, failure);
    }

    /// Stops timers and lets the workers finish what they have.
    @Override
    public void close() {
        timer.shutdown(); // Not shutdownNow: a timer thread may be draining a lane that does file I/O.
        background.shutdown();
        diskReaders.shutdown();
        pacedReaders.shutdown();
        workers.shutdown();
        Interruptible.await(() -> workers.awaitTermination(10, TimeUnit.SECONDS));
    }

    private static ThreadPoolExecutor readers(int threads, String prefix) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                named(prefix),
                new ThreadPoolExecutor.DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static ThreadFactory named(String prefix) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, prefix + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }
}
