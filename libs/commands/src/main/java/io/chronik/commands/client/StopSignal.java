package io.chronik.commands.client;

import io.chronik.host.lane.Interruptible;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Delays the end of the process after Ctrl-C or SIGTERM until it is closed, so that a command can clean up.
public final class StopSignal implements AutoCloseable {
    private static final long LEAVE_TIMEOUT_MS = 5_000;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook;
    private volatile boolean isReceived;

    /// `onSignal` runs on the shutdown hook's thread.
    public StopSignal(Runnable onSignal) {
        hook = new Thread(() -> stop(onSignal), "stop");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    public boolean isReceived() {
        return isReceived;
    }

    private void stop(Runnable onSignal) {
        isReceived = true;
        onSignal.run();
        Interruptible.await(() -> closed.await(LEAVE_TIMEOUT_MS, TimeUnit.MILLISECONDS));
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is stopping already.
        }
    }
}
