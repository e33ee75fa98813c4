package io.chronik.log;

/// Background work that whoever asks for it does. What is to be done later is told to `delayed`.
record AtOnce(Delayed delayed) implements BackgroundExecutor {
    interface Delayed {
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
