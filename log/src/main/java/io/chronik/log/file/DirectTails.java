package io.chronik.log.file;

import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.DirectWrites;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.DiskSpace;
import io.chronik.log.disk.FsyncFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts, writes out and ends the [DirectTail]s of one data directory. Thread-safe.
///
/// The bytes in a tail have already been appended. If they can be written neither with direct I/O nor through the
/// page cache, that is treated as an fsync failure. After the first failed direct write, no new tails are started.
///
/// The lock order is: a [SegmentFile]'s lock for ending its tail, its lock for fsync, this monitor, a tail's
/// monitor. This monitor is held during direct writes, so a spill never overlaps with one.
public final class DirectTails implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectTails.class);
    private static final long SWEEP_MS = 2_000;

    private final Disk disk;
    private final Path directory;
    private final DiskSpace space;
    private final TailLimits limits;
    private final BackgroundExecutor background;
    private final AtomicReference<Throwable> failure;
    private final Consumer<Throwable> onSyncFailed;

    /// The files that have a tail. Each is acquired once.
    private final List<SegmentFile> files = new CopyOnWriteArrayList<>();

    private final AtomicBoolean writeOutScheduled = new AtomicBoolean();
    /// Created with the first tail.
    private @Nullable Resources resources;

    private boolean disabled;
    private boolean sweepScheduled;

    private record Resources(DirectWrites writes, TailMemory memory) {}

    /// `failure` holds the directory's first fsync failure, and `onSyncFailed` is told of it.
    public DirectTails(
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

    /// For logs that always write through the page cache.
    public static DirectTails none(Disk disk, Path directory, BackgroundExecutor background) {
        return new DirectTails(
                disk,
                directory,
                DiskSpace.all(disk, directory),
                TailLimits.of(0),
                background,
                new AtomicReference<>(),
                _ -> {});
    }

    public TailLimits limits() {
        return limits;
    }

    // ---- Starting ----

    /// Starts a tail for `file` if memory, disk space and direct I/O are available. The file must have no tail, and
    /// is durable up to `durableTo`. Called on the log's lane.
    public synchronized void begin(SegmentFile file, long durableTo, long sizeBytes) {
        if (disabled || files.size() >= limits.maxTails() || !space.isAmple()) return;
        Resources found = resources();
        if (found == null) return;
        TailMemory.Window window = found.memory.windowAt(limits.blockOf(durableTo));
        if (!window.growTo(sizeBytes)) return;
        try {
            file.beginTail(cached -> {
                fill(window, cached, sizeBytes);
                Preallocation preallocation = new Preallocation(found.writes, space, limits, file.path(), sizeBytes);
                return new DirectTail(this, limits, cached, preallocation, window, sizeBytes);
            });
            files.add(file);
            scheduleSweep();
        } catch (IOException e) {
            window.forgetAll();
            LOG.atDebug().addKeyValue("file", file.path()).setCause(e).log("could not start direct I/O for a segment");
        }
    }

    private static void fill(TailMemory.Window window, DiskFile cached, long sizeBytes) throws IOException {
        if (cached.size() != sizeBytes) throw new IOException("the file does not end with its last batch");
        long at = window.begin();
        for (ByteBuffer piece : window.pieces(at, sizeBytes)) at += cached.read(piece, at);
    }

    private @Nullable Resources resources() {
        if (resources != null) return resources;
        try {
            DirectWrites writes = disk.directWrites(directory);
            resources = new Resources(writes, new TailMemory(writes, limits));
        } catch (IOException e) {
            disable(e);
        }
        return resources;
    }

    private void disable(IOException cause) {
        if (disabled) return;
        disabled = true;
        LOG.atInfo()
                .addKeyValue("directory", directory)
                .addKeyValue("reason", cause.getMessage())
                .log("direct I/O is unavailable; busy logs are written through the page cache, which is slower");
    }

    // ---- Writing ----

    /// `tail` is durable up to `position`, in its file or in the commit journal. Schedules a write-out if too many
    /// bytes are only in the journal.
    public void onDurable(DirectTail tail, long position) {
        tail.onDurable(position);
        boolean due = tail.unwrittenBelow(position) * files.size() > limits.maxJournaledBytes();
        if (!due || writeOutScheduled.getAndSet(true)) return;
        background.after(0, () -> {
            try {
                writeOutAll();
                writeOutScheduled.set(false);
            } catch (FsyncFailure reported) {
                // Already reported. The flag stays set, so that nothing more is written.
            }
        });
    }

    void writeOutAll() throws FsyncFailure {
        List<DirectTail> all = new ArrayList<>();
        for (SegmentFile file : files) {
            DirectTail tail = file.tail();
            if (tail != null) all.add(tail);
        }
        writeOut(all);
    }

    /// Writes out everything that the tails hold. If direct I/O fails, the tails are spilled to the page cache, and
    /// the following fsync shows whether the bytes reached the disk.
    synchronized void writeOut(List<DirectTail> some) throws FsyncFailure {
        Resources found = Objects.requireNonNull(resources);
        List<DirectWrites.Write> writes = new ArrayList<>(some.size());
        for (DirectTail tail : some) {
            DirectWrites.Write write = tail.beginWrite(found.memory.spareBlock(writes.size()));
            if (write != null) writes.add(write);
        }
        try {
            found.writes.write(writes);
            some.forEach(DirectTail::onWritten);
        } catch (IOException e) {
            for (DirectTail tail : some) spill(tail);
            disable(e);
        }
    }

    /// Moves the bytes of `tail` to the page cache, where all its further writes go too.
    void spill(DirectTail tail) throws FsyncFailure {
        if (!tail.holds()) return;
        synchronized (this) {
            orFail(tail::spill);
        }
    }

    private void orFail(FsyncFailure.Sync step) throws FsyncFailure {
        try {
            FsyncFailure.check(step);
        } catch (FsyncFailure e) {
            failure.compareAndSet(null, e);
            onSyncFailed.accept(e);
            throw e;
        }
    }

    // ---- Ending ----

    /// Removes the tail of `file`, trims the preallocated zeros and fsyncs. Recovery would take zeros in the middle
    /// of a log for lost writes, and drop the following segments. If this fails, the directory's `failure` is set
    /// and nothing is acknowledged any more.
    public void end(SegmentFile file) {
        if (failure.get() != null) return;
        try {
            file.endTail(tail -> {
                spill(tail);
                orFail(tail::trim);
                orFail(() -> file.sync(failure));
                files.remove(file);
            });
        } catch (FsyncFailure reported) {
            // Already reported. The tail stays in place, so that its bytes remain readable.
        }
    }

    /// Like [#end], but in the background.
    public void endSoon(SegmentFile file) {
        background.after(0, () -> end(file));
    }

    private void scheduleSweep() {
        if (sweepScheduled || files.isEmpty()) return;
        sweepScheduled = true;
        background.after(SWEEP_MS, this::sweep);
    }

    private void sweep() {
        for (SegmentFile file : files) {
            DirectTail tail = file.tail();
            if (tail != null && !tail.takeBusy()) end(file);
        }
        synchronized (this) {
            sweepScheduled = false;
            scheduleSweep();
        }
    }

    /// Call after all logs are closed.
    @Override
    public void close() {
        background.close();
        files.forEach(this::end);
        synchronized (this) {
            disabled = true;
            try {
                if (resources != null) resources.writes.close();
            } catch (IOException e) {
                LOG.atWarn().addKeyValue("directory", directory).setCause(e).log("could not close a file descriptor");
            }
        }
    }
}
