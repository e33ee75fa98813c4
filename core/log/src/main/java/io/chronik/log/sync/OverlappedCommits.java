package io.chronik.log.sync;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The group commits whose writes are in progress on other threads. They end in the order in which they began, and none
/// ends after one has failed. Threads exist only while they are used. The syncer thread calls the methods.
final class OverlappedCommits implements AutoCloseable {
    private static final class Commit {
        final long beginNs;
        final Runnable end;
        boolean isWritten;

        Commit(long beginNs, Runnable end) {
            this.beginNs = beginNs;
            this.end = end;
        }
    }

    private final ExecutorService writers;
    private final LongConsumer onOldestBegun;
    private final Consumer<Throwable> onFailed;

    // Guarded by the monitor.
    private final Queue<Commit> commits = new ArrayDeque<>();
    private boolean isEnding;
    private boolean hasFailed;

    /// `onOldestBegun` gets the time at which a commit began, when it becomes the oldest.
    OverlappedCommits(ThreadFactory threadFactory, LongConsumer onOldestBegun, Consumer<Throwable> onFailed) {
        this.writers = Executors.newCachedThreadPool(threadFactory);
        this.onOldestBegun = onOldestBegun;
        this.onFailed = onFailed;
    }

    /// `end` runs when this write and all earlier ones are durable, and never at the same time as another.
    void begin(long beginNs, SyncStrategy.Write write, Runnable end) {
        Commit commit = new Commit(beginNs, end);
        synchronized (this) {
            if (commits.isEmpty()) onOldestBegun.accept(beginNs);
            commits.add(commit);
        }
        writers.execute(() -> {
            try {
                write.run();
                endFrom(commit);
            } catch (IOException | RuntimeException | Error e) {
                fail(e);
            }
        });
    }

    private void endFrom(Commit written) {
        Commit next;
        synchronized (this) {
            written.isWritten = true;
            if (isEnding) return;
            next = takeTurn();
        }
        while (next != null) {
            next.end.run();
            synchronized (this) {
                commits.remove();
                if (!commits.isEmpty()) onOldestBegun.accept(commits.element().beginNs);
                notifyAll();
                next = takeTurn();
            }
        }
    }

    private @Nullable Commit takeTurn() {
        Commit oldest = commits.peek();
        isEnding = oldest != null && oldest.isWritten && !hasFailed;
        return isEnding ? oldest : null;
    }

    private void fail(Throwable cause) {
        synchronized (this) {
            if (hasFailed) return;
            hasFailed = true;
            notifyAll();
        }
        onFailed.accept(cause);
    }

    /// Waits until fewer than `count` are in progress. Returns false if one has failed.
    synchronized boolean awaitFewerThan(int count) {
        try {
            while (commits.size() >= count && !hasFailed) wait();
        } catch (InterruptedException e) {
            throw new IllegalStateException("the syncer was interrupted", e);
        }
        return !hasFailed;
    }

    @Override
    public void close() {
        writers.close();
    }
}
