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

/// Begins, writes out and ends the [DirectTail]s of one directory. Any thread.
///
/// What a tail holds has been appended. When it can't be brought into the file in any way, that is a failed sync.
///
/// Locks are taken in this order: that of a tail's end, a file's sync, this monitor, a tail's. This one is held while
/// direct writes are under way.
public final class DirectTails implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectTails.class);
    private static final long SWEEP_MS = 2_000;

    private final Disk disk;
    private final Path directory;
    private final DiskSpace room;
    private final TailLimits limits;
    private final BackgroundExecutor background;
    private final AtomicReference<Throwable> failure;
    private final Consumer<Throwable> onSyncFailed;

    /// Those that have a tail, each acquired once.
    private final List<SegmentFile> files = new CopyOnWriteArrayList<>();

    private final AtomicBoolean writeOutScheduled = new AtomicBoolean();
    /// From the first tail on.
    private @Nullable Resources means;

    private boolean givenUp;
    private boolean sweepScheduled;

    private record Resources(DirectWrites writes, TailMemory memory) {}

    /// `failure` and `onSyncFailed` are those of [LogServices].
    public DirectTails(
            Disk disk,
            Path directory,
            DiskSpace room,
            TailLimits limits,
            BackgroundExecutor background,
            AtomicReference<Throwable> failure,
            Consumer<Throwable> onSyncFailed) {
        this.disk = disk;
        this.directory = directory;
        this.room = room;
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

    // ---- Beginning ----

    /// Gives a tail to `file`, which has none, if one can be had. It is durable up to `durableTo`. For the log's owner.
    public synchronized void begin(SegmentFile file, long durableTo, long sizeBytes) {
        if (givenUp || files.size() >= limits.maxTails() || !room.isAmple()) return;
        Resources found = means();
        if (found == null) return;
        TailMemory.Window window = found.memory.windowAt(limits.blockOf(durableTo));
        if (!window.growTo(sizeBytes)) return;
        try {
            file.beginTail(cached -> {
                fill(window, cached, sizeBytes);
                Preallocation reservation = new Preallocation(found.writes, room, limits, file.path(), sizeBytes);
                return new DirectTail(this, limits, cached, reservation, window, sizeBytes);
            });
            files.add(file);
            scheduleSweep();
        } catch (IOException e) {
            window.forgetAll();
            LOG.atDebug().addKeyValue("file", file.path()).setCause(e).log("not written directly");
        }
    }

    private static void fill(TailMemory.Window window, DiskFile cached, long sizeBytes) throws IOException {
        if (cached.size() != sizeBytes) throw new IOException("it does not end with its last batch");
        long at = window.begin();
        for (ByteBuffer piece : window.pieces(at, sizeBytes)) at += cached.read(piece, at);
    }

    private @Nullable Resources means() {
        if (means != null) return means;
        try {
            DirectWrites writes = disk.directWrites(directory);
            means = new Resources(writes, new TailMemory(writes, limits));
        } catch (IOException e) {
            giveUp(e);
        }
        return means;
    }

    private void giveUp(IOException cause) {
        if (givenUp) return;
        givenUp = true;
        LOG.atInfo()
                .addKeyValue("directory", directory)
                .addKeyValue("reason", cause.getMessage())
                .log("busy logs are written through the page cache, which is slower");
    }

    // ---- Writing ----

    /// `tail` is durable up to `position`, in its file or in the commit journal.
    public void onDurable(DirectTail tail, long position) {
        tail.onDurable(position);
        boolean due = tail.unwrittenBelow(position) * files.size() > limits.maxJournaledBytes();
        if (!due || writeOutScheduled.getAndSet(true)) return;
        background.after(0, () -> {
            try {
                writeOutAll();
                writeOutScheduled.set(false);
            } catch (FsyncFailure told) {
                // Nothing is written any more.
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

    /// Their files have all that they held at the call. Where that fails it goes through the page cache, and the sync
    /// tells whether it has arrived.
    synchronized void writeOut(List<DirectTail> some) throws FsyncFailure {
        Resources found = Objects.requireNonNull(means);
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
            giveUp(e);
        }
    }

    /// From now on `tail` is in the page cache.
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

    /// When this returns `file` has no tail and no zeros at its end, on the disk too: recovery would take them for lost
    /// writes, and drop the segments behind. Or a sync has failed, and nothing is acknowledged any more.
    public void end(SegmentFile file) {
        if (failure.get() != null) return;
        try {
            file.endTail(tail -> {
                spill(tail);
                orFail(tail::trim);
                orFail(() -> file.sync(failure));
                files.remove(file);
            });
        } catch (FsyncFailure told) {
            // It goes on showing what it holds.
        }
    }

    /// The same for whoever need not wait for it.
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

    /// After the logs were closed.
    @Override
    public void close() {
        background.close();
        files.forEach(this::end);
        synchronized (this) {
            givenUp = true;
            try {
                if (means != null) means.writes.close();
            } catch (IOException e) {
                LOG.atWarn().addKeyValue("directory", directory).setCause(e).log("closing a descriptor failed");
            }
        }
    }
}
