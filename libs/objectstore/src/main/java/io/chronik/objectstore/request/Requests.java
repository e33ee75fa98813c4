package io.chronik.objectstore.request;

import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreFailure.Kind;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs blocking requests, and fails those that stall. Its threads are daemons, and end soon after the work does.
public final class Requests implements AutoCloseable {
    private static final long IDLE_SECONDS = 10;

    private final int maxThreads;
    private final Duration timeout;
    private final String timeoutAdvice;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("object-store-", 0).factory());

    private final Set<StoreRequest> unfinished = new HashSet<>();
    /// Bounded by the timeout: a request leaves when its deadline passes.
    private final LinkedHashMap<StoreRequest, Runnable> waiting = new LinkedHashMap<>();
    private int running;
    private boolean watching;
    private boolean closed;

    public interface Work<T> {
        /// @throws StoreFailure if the request fails
        T run(StoreRequest request);
    }

    /// @param timeoutAdvice what the operator should check after a timeout
    public Requests(int maxThreads, Duration timeout, String timeoutAdvice) {
        this.maxThreads = maxThreads;
        this.timeout = timeout;
        this.timeoutAdvice = timeoutAdvice;
    }

    /// @param description what follows "Cannot" in the message of a failure
    public synchronized <T> CompletableFuture<T> submit(String description, Work<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        StoreRequest request = new StoreRequest(description, result, timeout);
        if (closed)
            return CompletableFuture.failedFuture(request.failure(Kind.UNREACHABLE, "the store is closed.", null));
        unfinished.add(request);
        waiting.put(request, () -> run(request, work, result));
        if (!watching) {
            threads.execute(this::watch);
            watching = true;
        }
        if (running < maxThreads) {
            threads.execute(this::drain);
            running++;
        }
        return result;
    }

    public CompletableFuture<Void> execute(String description, Consumer<StoreRequest> work) {
        return submit(description, request -> {
                    work.accept(request);
                    return true;
                })
                .thenAccept(_ -> {});
    }

    @Override
    public synchronized void close() {
        closed = true;
        for (StoreRequest request : unfinished) request.giveUp(Kind.UNREACHABLE, "the store is closed.");
        unfinished.clear();
        waiting.clear();
        notifyAll();
        threads.shutdown();
    }

    private void drain() {
        for (Runnable next; (next = next()) != null; ) next.run();
    }

    private synchronized @Nullable Runnable next() {
        Map.Entry<StoreRequest, Runnable> first = waiting.pollFirstEntry();
        if (first != null) return first.getValue();
        running--;
        return null;
    }

    private <T> void run(StoreRequest request, Work<T> work, CompletableFuture<T> result) {
        try {
            result.complete(work.run(request));
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(
                    StoreFailure.in(e).orElseGet(() -> request.failure(Kind.SERVER_ERROR, e.toString(), e)));
        } finally {
            synchronized (this) {
                unfinished.remove(request);
            }
        }
    }

    private synchronized void watch() {
        try {
            while (!unfinished.isEmpty()) {
                wait(Math.clamp(timeout.toMillis() / 10, 1, 1000));
                unfinished.removeIf(this::expire);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            watching = false;
        }
    }

    private boolean expire(StoreRequest request) {
        if (request.deadlineNs() - System.nanoTime() > 0) return false;
        waiting.remove(request);
        request.giveUp(
                Kind.TIMEOUT, "the store was silent or too slow for " + timeout.toMillis() + " ms. " + timeoutAdvice);
        return true;
    }
}
