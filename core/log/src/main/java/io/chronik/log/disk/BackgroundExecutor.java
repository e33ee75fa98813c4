package io.chronik.log.disk;

import java.util.concurrent.Executor;

/// Runs file work that no lane may wait for, one task at a time, in the order of submission.
public interface BackgroundExecutor extends Executor, AutoCloseable {
    /// Runs `task` once after the delay, unless the executor is closed first.
    void after(long delayMs, Runnable task);

    /// Waits for the submitted tasks, and drops the delayed ones and those that are submitted later. The next start
    /// copes with a dropped task as it does after a crash.
    @Override
    void close();
}
