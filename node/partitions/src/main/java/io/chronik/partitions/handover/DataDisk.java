package io.chronik.partitions.handover;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// The [WatchedDisk] of a real node. Probes have a thread of their own while they are made, because a busy pool
/// would look like a slow disk.
public final class DataDisk implements WatchedDisk, AutoCloseable {
    private static final long IDLE = Long.MIN_VALUE;

    private final Supplier<ProbeFile> file;
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            5,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("chronik-disk-probe").factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicLong lastSyncMs = new AtomicLong(-1);
    private final AtomicBoolean failed = new AtomicBoolean();
    private volatile long syncingSinceNs = IDLE;

    /// `file` is first asked for when the node serves.
    public DataDisk(Supplier<ProbeFile> file) {
        this.file = file;
    }

    public void onSyncBegun(long nowNs) {
        syncingSinceNs = nowNs;
    }

    public void onSynced(long durationNs) {
        lastSyncMs.set(TimeUnit.NANOSECONDS.toMillis(durationNs));
        syncingSinceNs = IDLE;
    }

    public void onAppendFailed() {
        failed.set(true);
    }

    @Override
    public Writes takeWrites() {
        long sinceNs = syncingSinceNs;
        long runningMs = sinceNs == IDLE ? -1 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNs);
        // The last duration stays while the next group commit runs, which is young at first even on a slow disk.
        return new Writes(
                Math.max(runningMs, sinceNs == IDLE ? lastSyncMs.getAndSet(-1) : lastSyncMs.get()),
                failed.getAndSet(false));
    }

    @Override
    public CompletableFuture<State> probe() {
        return CompletableFuture.supplyAsync(() -> file.get().probe(), thread);
    }

    @Override
    public void close() {
        thread.close();
    }
}
