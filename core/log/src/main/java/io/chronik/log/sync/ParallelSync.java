package io.chronik.log.sync;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Runs one fdatasync per task on a small thread pool. The syncer thread takes part, so a group commit of one task
/// involves no other thread. The threads are never interrupted.
public final class ParallelSync implements SyncStrategy {
    private final int helperCount;
    private final ExecutorService helpers;

    public ParallelSync(int threads, ThreadFactory threadFactory) {
        this.helperCount = Math.max(0, threads - 1);
        this.helpers = Executors.newFixedThreadPool(Math.max(1, helperCount), threadFactory);
    }

    @Override
    public void sync(List<SyncTask> tasks) throws IOException {
        int helping = Math.min(helperCount, tasks.size() - 1);
        Group group = new Group(tasks, helping);
        for (int i = 0; i < helping; i++) helpers.execute(group::help);
        group.work();
        group.finish();
    }

    private static final class Group {
        private final List<SyncTask> tasks;
        private final AtomicInteger next = new AtomicInteger();
        private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        private final CountDownLatch helping;

        Group(List<SyncTask> tasks, int helping) {
            this.tasks = new ArrayList<>(tasks);
            this.helping = new CountDownLatch(helping);
        }

        void help() {
            work();
            helping.countDown();
        }

        void work() {
            while (failure.get() == null) {
                int mine = next.getAndIncrement();
                if (mine >= tasks.size()) return;
                try {
                    tasks.get(mine).sync();
                } catch (IOException | RuntimeException | Error e) {
                    failure.compareAndSet(null, e);
                }
            }
        }

        void finish() throws IOException {
            awaitHelpers();
            Throwable first = failure.get();
            if (first != null) throw new IOException("sync failed: " + first.getMessage(), first);
        }

        private void awaitHelpers() throws IOException {
            try {
                helping.await();
            } catch (InterruptedException e) {
                throw new IOException("the syncer was interrupted", e);
            }
        }
    }

    @Override
    public void close() {
        helpers.shutdown();
        try {
            if (!helpers.awaitTermination(1, TimeUnit.MINUTES))
                throw new IllegalStateException("an fsync has not returned for a minute");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
