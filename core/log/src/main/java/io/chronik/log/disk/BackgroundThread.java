package io.chronik.log.disk;

import io.chronik.base.Cap;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A [BackgroundExecutor] on one daemon thread, which starts with the first task. The queue has no limit of its
/// own. The logs bound it: each has at most a checkpoint and its deleted segments in it.
public final class BackgroundThread implements BackgroundExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundThread.class);

    private static final Cap QUEUED_ROUTINES = Cap.of("log.queued-routines", 16, 1);

    private final String name;
    private final ScheduledThreadPoolExecutor thread;

    /// Keyed by owner: the routine tasks beyond [#QUEUED_ROUTINES]. Guarded by the monitor, as is the count.
    private final SequencedMap<Object, Runnable> backlog = new LinkedHashMap<>();

    private int queuedRoutines;

    public BackgroundThread(String name) {
        this.name = name;
        this.thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name(name).daemon().factory());
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public void execute(Runnable task) {
        after(0, task);
    }

    @Override
    public void after(long delayMs, Runnable task) {
        try {
            var _ = thread.schedule(() -> run(task), delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closing) {
            // An event can still run on a lane while the node stops. That is no failure of the node.
        }
    }

    @Override
    public synchronized void executeRoutine(Object owner, Runnable task) {
        backlog.put(owner, task);
        queueRoutine();
    }

    private synchronized void queueRoutine() {
        if (backlog.isEmpty() || QUEUED_ROUTINES.isReachedBy(queuedRoutines)) return;
        queuedRoutines++;
        execute(backlog.pollFirstEntry().getValue());
        execute(this::onRoutineEnded);
    }

    private synchronized void onRoutineEnded() {
        queuedRoutines--;
        queueRoutine();
    }

    @Override
    public synchronized void executeAfterRoutine(Object owner, Runnable task) {
        Runnable routine = backlog.remove(owner);
        if (routine != null) execute(routine);
        execute(task);
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).log("a background task of the data directory failed");
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            backlog.values().forEach(this::execute);
            backlog.clear();
            thread.shutdown();
        }
        try {
            if (!thread.awaitTermination(1, TimeUnit.MINUTES)) {
                LOG.atWarn()
                        .addKeyValue("thread", name)
                        .log("a background task of the data directory is still running after a minute");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
