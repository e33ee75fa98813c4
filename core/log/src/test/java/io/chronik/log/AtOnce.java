package io.chronik.log;

import io.chronik.log.disk.BackgroundExecutor;

/// Background work that whoever asks for it does. What is to be done later is told to `delayed`.
public record AtOnce(Delayed delayed) implements BackgroundExecutor {
    public interface Delayed {
        void after(long delayMs, Runnable task);
    }

    /// Later is never.
    AtOnce() {
        this((_, _) -> {});
    }

    @Override
    public void execute(Runnable task) {
        task.run();
    }

    @Override
    public void after(long delayMs, Runnable task) {
        delayed.after(delayMs, task);
    }

    @Override
    public void close() {}
}
