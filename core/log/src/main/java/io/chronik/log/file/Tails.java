package io.chronik.log.file;

import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.FsyncFailure;
import io.chronik.log.space.DiskSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts and ends the [Tail]s of one data directory. A file gets a tail with an append, and loses it when a sweep
/// finds it idle, so idle logs use no memory or descriptor. Thread-safe; the monitor guards only the set of files.
public final class Tails implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Tails.class);
    private static final long SWEEP_MS = 2_000;

    private final Disk disk;
    private final Path directory;
    private final DiskSpace space;
    private final TailLimits limits;
    private final BackgroundExecutor background;
    private final AtomicReference<Throwable> failure;
    private final Consumer<Throwable> onSyncFailed;

    /// The files that have a tail. Each is acquired once.
    private final Set<SegmentFile> files = new LinkedHashSet<>();

    private final AtomicInteger earlyAppends = new AtomicInteger();
    private volatile int count;
    private volatile int shareBytes;
    private boolean sweepScheduled;

    /// Null until there have been enough appends, and if the memory cannot be allocated.
    private volatile @Nullable Resources resources;

    private record Resources(TailMemory memory, TailWriter writer) {}

    /// How many logs have a tail, and how much memory they use and may use.
    public record Usage(int tails, long usedBytes, long limitBytes) {}

    /// `failure` holds the directory's first fsync failure, and `onSyncFailed` is told of it.
    public Tails(
            Disk disk,
            Path directory,
            DiskSpace space,
            TailLimits limits,
            BackgroundExecutor background,
            AtomicReference<Throwable> failure,
            Consumer<Throwable> onSyncFailed) {
        this.disk = disk;
        this.directory = directory;
        this.space = space;
        this.limits = limits;
        this.background = background;
        this.failure = failure;
        this.onSyncFailed = onSyncFailed;
    }

    /// Tails for logs that keep nothing in memory.
    public static Tails none(Disk disk, Path directory, BackgroundExecutor background) {
        return new Tails(
                disk, directory, DiskSpace.unlimited(), TailLimits.NONE, background, new AtomicReference<>(), _ -> {});
    }

    public TailLimits limits() {
        return limits;
    }

    public Usage usage() {
        Resources found = resources;
        return new Usage(count, found == null ? 0 : found.memory.usedBytes(), limits.memoryBytes());
    }

    /// See [TailLimits#shareBytes].
    int shareBytes() {
        return shareBytes;
    }

    // ---- Starting ----

    /// Starts a tail for `file`, which has none and has `sizeBytes`, if the limits allow it. Without
    /// `mayWriteLate`, every append reaches the page cache before it returns. Called on the log's lane.
    public void begin(SegmentFile file, long sizeBytes, boolean mayWriteLate) {
        Resources found = resources();
        if (found == null || count >= limits.maxTails()) return;
        TailChunks chunks = new TailChunks(found.memory, limits.blockOf(sizeBytes));
        if (!chunks.growTo(sizeBytes + 1, limits.blockBytes())) return;
        try {
            file.beginTail(plain -> {
                readLastBlock(plain, sizeBytes, chunks);
                // Before the tail is published, because a sweep may end it at once.
                onBegun(file);
                return new Tail(this, found.writer, plain, chunks, sizeBytes, mayWriteLate);
            });
        } catch (IOException e) {
            chunks.dropBelow(Long.MAX_VALUE);
            LOG.atDebug().addKeyValue("file", file.path()).setCause(e).log("could not start a segment's tail");
        }
    }

    /// Direct I/O writes whole blocks, so the memory starts with the file's partial last block.
    private static void readLastBlock(DiskFile file, long sizeBytes, TailChunks chunks) throws IOException {
        if (file.size() != sizeBytes) throw new IOException("the file does not end with its last batch");
        for (ByteBuffer view : chunks.views(chunks.begin(), sizeBytes)) file.read(view, chunks.begin());
    }

    private @Nullable Resources resources() {
        boolean early = limits.memoryBytes() > 0 && earlyAppends.get() <= limits.appendsBefore();
        // In the background, because linking the native calls takes tens of milliseconds.
        if (early && earlyAppends.getAndIncrement() == limits.appendsBefore()) background.execute(this::allocate);
        return resources;
    }

    private void allocate() {
        try {
            TailMemory memory = new TailMemory(disk.memory(directory, limits.memoryBytes()), limits, background);
            resources = new Resources(memory, new TailWriter(disk, directory, space, limits, background, this::fail));
        } catch (IOException e) {
            LOG.atInfo()
                    .addKeyValue("directory", directory)
                    .addKeyValue("reason", e.getMessage())
                    .log("the tails of logs are not kept in memory, which is slower");
        }
    }

    private synchronized void onBegun(SegmentFile file) {
        files.add(file);
        onChanged();
        scheduleSweep();
    }

    private synchronized void onEnded(SegmentFile file) {
        files.remove(file);
        onChanged();
    }

    private void onChanged() {
        count = files.size();
        shareBytes = limits.shareBytes(files.size());
    }

    private synchronized List<SegmentFile> files() {
        return List.copyOf(files);
    }

    /// Frees memory of all tails, because an append found none.
    void reclaim() {
        for (SegmentFile file : files()) {
            Tail tail = file.tail();
            if (tail != null) tail.reclaim();
        }
    }

    // ---- Ending ----

    /// Removes the tail of `file`. Preallocated zeros are trimmed durably: recovery would take zeros in the middle
    /// of a log for lost writes, and drop the following segments. If this fails, the directory's `failure` is set
    /// and nothing is acknowledged any more.
    public void end(SegmentFile file) {
        Resources found = resources;
        if (found == null || failure.get() != null) return;
        try {
            file.endTail(tail -> {
                found.writer.spill(tail);
                if (tail.isExtended()) trim(file, tail);
                onEnded(file);
            });
        } catch (FsyncFailure reported) {
            // Already reported. The tail stays in place, so that its bytes remain readable.
        }
    }

    private void trim(SegmentFile file, Tail tail) throws FsyncFailure {
        try {
            FsyncFailure.check(() -> {
                tail.truncate(Long.MAX_VALUE);
                file.sync(failure);
            });
        } catch (FsyncFailure e) {
            fail(e);
            throw e;
        }
    }

    private void fail(FsyncFailure cause) {
        failure.compareAndSet(null, cause);
        onSyncFailed.accept(cause);
    }

    private synchronized void scheduleSweep() {
        if (sweepScheduled) return;
        sweepScheduled = true;
        background.after(SWEEP_MS, this::sweep);
    }

    private void sweep() {
        boolean crowded = count >= limits.maxTails();
        for (SegmentFile file : files()) {
            Tail tail = file.tail();
            if (tail != null && !tail.sweep(crowded)) end(file);
        }
        Resources found = resources;
        // A response can hold memory after the last tail has ended.
        boolean released = found == null || found.memory.releaseIfUnused();
        synchronized (this) {
            sweepScheduled = false;
            if (!released || !files.isEmpty()) scheduleSweep();
        }
    }

    /// Call after all logs are closed.
    @Override
    public void close() {
        background.close();
        files().forEach(this::end);
        Resources found = resources;
        if (found == null) return;
        found.memory.releaseIfUnused();
        try {
            found.writer.close();
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("directory", directory).setCause(e).log("could not close a file descriptor");
        }
    }
}
