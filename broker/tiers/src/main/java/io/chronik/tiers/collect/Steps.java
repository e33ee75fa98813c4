package io.chronik.tiers.collect;

import io.chronik.base.Lane;
import io.chronik.net.response.ErrorResponses;
import io.chronik.objectstore.ObjectStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Chains asynchronous requests so that every step runs on one lane.
record Steps(Lane lane) {
    private static final int PARALLEL_REQUESTS = 8;

    static CompletableFuture<Void> done() {
        return CompletableFuture.allOf();
    }

    /// The message of a failure, without the wrappers that futures add.
    static String describe(Throwable failure) {
        Throwable cause = ErrorResponses.causeOf(failure);
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }

    <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> first) {
        return then(done(), _ -> first.get());
    }

    <T, U> CompletableFuture<U> then(CompletableFuture<T> before, Function<T, CompletableFuture<U>> next) {
        return before.thenComposeAsync(next, lane::execute);
    }

    <T> CompletableFuture<Void> accept(CompletableFuture<T> before, Consumer<T> next) {
        return before.thenAcceptAsync(next, lane::execute);
    }

    /// Runs `next` as an ordinary event of the lane, whose exceptions are not swallowed.
    void whenDone(CompletableFuture<?> work, Consumer<Optional<Throwable>> next) {
        var _ = work.whenComplete((_, failure) -> lane.execute(() -> next.accept(Optional.ofNullable(failure))));
    }

    /// Works on a few items at a time, and starts none after a failure.
    <T> CompletableFuture<Void> forEach(List<T> items, Function<T, CompletableFuture<Void>> work) {
        return forEach(items, PARALLEL_REQUESTS, work);
    }

    <T> CompletableFuture<Void> forEach(List<T> items, int parallel, Function<T, CompletableFuture<Void>> work) {
        Deque<T> left = new ArrayDeque<>(items);
        CompletableFuture<?>[] workers = new CompletableFuture<?>[Math.min(parallel, items.size())];
        for (int i = 0; i < workers.length; i++) {
            CompletableFuture<Boolean> worker = new CompletableFuture<>();
            workers[i] = worker;
            lane.execute(() -> next(left, work, worker));
        }
        return CompletableFuture.allOf(workers);
    }

    /// Lists `prefix`, one page at a time.
    CompletableFuture<Void> forEachPage(
            ObjectStore store, String prefix, Function<List<ObjectStore.Entry>, CompletableFuture<Void>> work) {
        return pagesAfter(store, prefix, "", work);
    }

    /// Lists all keys; use it for prefixes with few objects.
    CompletableFuture<List<String>> keys(ObjectStore store, String prefix) {
        return store.listAll(prefix)
                .thenApply(
                        entries -> entries.stream().map(ObjectStore.Entry::key).toList());
    }

    private <T> void next(Deque<T> left, Function<T, CompletableFuture<Void>> work, CompletableFuture<Boolean> worker) {
        T item = left.poll();
        if (item == null) {
            worker.complete(true);
            return;
        }
        whenDone(start(() -> work.apply(item)), failure -> {
            if (failure.isEmpty()) {
                next(left, work, worker);
            } else {
                left.clear();
                worker.completeExceptionally(failure.get());
            }
        });
    }

    private CompletableFuture<Void> pagesAfter(
            ObjectStore store,
            String prefix,
            String continuation,
            Function<List<ObjectStore.Entry>, CompletableFuture<Void>> work) {
        return then(
                store.list(prefix, continuation),
                page -> then(
                        work.apply(page.entries()),
                        _ -> page.hasMore() ? pagesAfter(store, prefix, page.next(), work) : done()));
    }
}
