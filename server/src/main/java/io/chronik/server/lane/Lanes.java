package io.chronik.server.lane;

import io.chronik.base.Lane;
import java.util.concurrent.Executor;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates [lanes][Lane] and owns the threads behind them: one timer, and a few workers for blocking work and for
/// lanes that have used up their turn.
///
/// An event that throws may have left its lane's state inconsistent. So `onFailure` is called with the lane's name
/// and the cause, and the node stops.
public final class Lanes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Lanes.class);

    private final ThreadCounts counts = ThreadCounts.ofThisProcess();
    private final java.util.concurrent.ExecutorService workers =
            Executors.newFixedThreadPool(counts.workers(), named("chronik-worker-"));
    /// Its thread exists only while there is work.
    private final ThreadPoolExecutor background = new ThreadPoolExecutor(
            1, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named("chronik-background-"));
    /// Its threads exist only while there is work. Its queue is bounded by the requests in flight.
    private final ThreadPoolExecutor diskReaders = new ThreadPoolExecutor(
            counts.diskReaders(),
            counts.diskReaders(),
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            named("chronik-reader-"),
            new ThreadPoolExecutor.DiscardPolicy());
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, named("chronik-timer-"));
    private final BiConsumer<String, Throwable> onFailure;

    public Lanes(BiConsumer<String, Throwable> onFailure) {
        this.onFailure = onFailure;
        background.allowCoreThreadTimeOut(true);
        diskReaders.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /// `name` appears in error logs.
    public Lane lane(String name) {
        return new CallerRunsLane(name, this, this::schedule);
    }

    /// The same, with timers that run on the thread of `clock`. Where a timer's work ends up on that thread anyway,
    /// this saves an idle node from waking a second thread.
    public Lane lane(String name, Lane clock) {
        return new CallerRunsLane(name, this, clock::after);
    }

    /// For work that may block on the disk. Never interrupted.
    public Executor workers() {
        return workers;
    }

    /// For consumers' and followers' reads from the disk, which must delay neither the event loops nor the workers.
    /// Never interrupted. Tasks that arrive after [#close] are dropped.
    public Executor diskReaders() {
        return diskReaders;
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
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
        Future<?> scheduled = timer.schedule(event, delayMs, TimeUnit.MILLISECONDS);
        return () -> scheduled.cancel(false);
    }

    /// Runs `task` repeatedly on the background thread, with `pauseMs` before each run. Tasks run one at a time, so
    /// they may be heavy.
    public void every(long pauseMs, Runnable task) {
        schedule(
                pauseMs,
                () -> background.execute(() -> {
                    try {
                        task.run();
                    } catch (RuntimeException failure) {
                        LOG.atError().setCause(failure).log("background task failed; will retry");
                    }
                    every(pauseMs, task);
                }));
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
        workers.shutdown();
        try {
            workers.awaitTermination(10, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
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
