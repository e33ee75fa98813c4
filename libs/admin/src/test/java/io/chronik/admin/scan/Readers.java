package io.chronik.admin.scan;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Runs readers that may have to wait for [ReadMemory].
public final class Readers {
    private Readers() {}

    /// Returns when `reader`, on a thread of its own, has ended or waits.
    public static CompletableFuture<Void> untilWaiting(Runnable reader) {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        CompletableFuture<Void> done = CompletableFuture.runAsync(
                reader, task -> thread.complete(Thread.ofPlatform().daemon().start(task)));
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> done.isDone() || thread.join().getState() == Thread.State.WAITING);
        return done;
    }
}
