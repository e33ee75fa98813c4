package io.chronik.log.disk;

import java.util.function.BooleanSupplier;

/// Runs file work that no lane may wait for, one task at a time, in the order of submission.
public interface BackgroundExecutor extends RoutineExecutor, AutoCloseable {
    /// Runs `task` once after the delay, unless the executor is closed first.
    void after(long delayMs, Runnable task);

    /// Waits on `monitor`, which the caller holds, until other threads have done their work. A simulation without
    /// threads does that work here.
    default void awaitWhile(Object monitor, BooleanSupplier isBusy) throws InterruptedException {
        while (isBusy.getAsBoolean()) monitor.wait();
    }

    /// Waits for the submitted tasks, and drops the delayed ones and those that are submitted later. The next start
    /// copes with a dropped task as it does after a crash.
    @Override
    void close();
}
