package io.chronik.log.sync;

import io.chronik.base.Wakeups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/// Notifies the clients of a group commit. That runs each partition's lane, and the disk is idle meanwhile, so on a
/// machine with many cores helper threads take slices of a large group (`docs/design/requests.md`).
final class Completions implements AutoCloseable {
    /// Fewer clients take less time than waking a thread for them.
    static final int MIN_SLICE = 64;

    private static final int CORES_PER_THREAD = 4;
    private static final int MAX_THREADS = 8;

    private final int threads;

    /// Starts a thread only for a slice.
    private final ExecutorService helpers;

    Completions(int cores, ThreadFactory threadFactory) {
        this.threads = Math.clamp(cores / CORES_PER_THREAD, 1, MAX_THREADS);
        this.helpers = Executors.newFixedThreadPool(Math.max(1, threads - 1), threadFactory);
    }

    /// Passes each task to the client at the same index. Returns when all have been notified.
    void complete(List<DiskSyncer.Client> clients, List<SyncTask> tasks) {
        int slices = Math.clamp(clients.size() / MIN_SLICE, 1, threads);
        CompletableFuture<?>[] helped = new CompletableFuture<?>[slices - 1];
        for (int i = 1; i < slices; i++) {
            helped[i - 1] = CompletableFuture.runAsync(slice(clients, tasks, i, slices), helpers);
        }
        slice(clients, tasks, 0, slices).run();
        for (CompletableFuture<?> slice : helped) slice.join();
    }

    private static Runnable slice(List<DiskSyncer.Client> clients, List<SyncTask> tasks, int index, int slices) {
        int start = clients.size() * index / slices;
        int end = clients.size() * (index + 1) / slices;
        return () -> Wakeups.batch(() -> {
            for (int i = start; i < end; i++) clients.get(i).onSynced(tasks.get(i));
        });
    }

    @Override
    public void close() {
        helpers.shutdown();
    }
}
