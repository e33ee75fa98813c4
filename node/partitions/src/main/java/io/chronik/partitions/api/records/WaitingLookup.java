package io.chronik.partitions.api.records;

import io.chronik.base.Lane;
import io.chronik.log.read.NotLoaded;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Repeats the lookup of one partition whenever data that it needs has been downloaded, until it has an answer or its
/// time is up. No thread waits meanwhile.
final class WaitingLookup<T> {
    private final Supplier<T> lookup;
    private final Executor workers;
    private final CompletableFuture<T> result = new CompletableFuture<>();

    private WaitingLookup(Supplier<T> lookup, Executor workers) {
        this.lookup = lookup;
        this.workers = workers;
    }

    /// `lookup` has just thrown `first`. `late` is the result after `timeoutMs`; the download then still goes on.
    static <T> CompletableFuture<T> after(
            NotLoaded first, Supplier<T> lookup, T late, long timeoutMs, Lane timers, Executor workers) {
        WaitingLookup<T> waiting = new WaitingLookup<>(lookup, workers);
        Lane.Timer timer = timers.after(timeoutMs, () -> waiting.result.complete(late));
        waiting.await(first);
        return waiting.result.whenComplete((_, _) -> timer.cancel());
    }

    private void await(NotLoaded loading) {
        var _ = loading.ready().whenComplete((_, _) -> workers.execute(this::attempt));
    }

    private void attempt() {
        if (result.isDone()) return;
        try {
            result.complete(lookup.get());
        } catch (NotLoaded loading) {
            await(loading);
        } catch (RuntimeException broken) {
            result.completeExceptionally(broken);
        }
    }
}
