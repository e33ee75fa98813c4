package io.chronik.host.lane;

/// Work that blocks, and that an interrupt of its thread ends.
@FunctionalInterface
public interface Interruptible {
    void run() throws InterruptedException;

    /// Returns early if the thread is interrupted, and leaves it interrupted.
    static void await(Interruptible work) {
        try {
            work.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
