package io.chronik.log.disk;

import java.util.concurrent.Executor;

/// A serial executor that can tell routine tasks, such as checkpoints, from those that should not wait for them.
public interface RoutineExecutor extends Executor {
    /// Under a backlog, `task` may yield to other tasks, and be replaced by the next one of its `owner`.
    default void executeRoutine(Object owner, Runnable task) {
        execute(task);
    }

    /// Runs `task` after all earlier ones, including the routine tasks of `owner`.
    default void executeAfterRoutine(Object owner, Runnable task) {
        execute(task);
    }
}
