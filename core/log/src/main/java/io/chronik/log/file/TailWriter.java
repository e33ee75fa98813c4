package io.chronik.log.file;

import io.chronik.base.Cap;
import io.chronik.log.disk.DirectWrites;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FsyncFailure;
import io.chronik.log.space.DiskSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the [Tail]s of one data directory to their files: with direct I/O, or through the page cache if a reader
/// is behind the memory. Thread-safe.
///
/// The bytes in a tail have already been appended, so a failure to write them counts as an fsync failure. A failed
/// direct write is repeated through the page cache first, and direct I/O is not used for new tails after that.
///
/// The lock is held during a write, so a spill never overlaps with one. It comes after the locks of a [SegmentFile]
/// and before the monitor of a tail.
public final class TailWriter {
    private static final Logger LOG = LoggerFactory.getLogger(TailWriter.class);

    /// The most files that are written with one system call.
    private static final Cap FILES_AT_ONCE = Cap.of("log.files-per-write", 64, 1);

    /// How much is given to the device before waiting for it.
    public enum Pace {
        /// Everything, because a group commit waits for it.
        AT_ONCE,
        /// One piece, so that a write to the commit journal does not queue behind megabytes.
        IN_PIECES
    }

    private final Path directory;
    private final DiskSpace space;
    private final TailLimits limits;
    private final Executor background;
    private final Consumer<FsyncFailure> onFailed;

    /// Fair, so that a group commit gets its turn between the pieces of a background write.
    private final ReentrantLock lock = new ReentrantLock(true);

    /// The tails that wait for a background write. Guarded by the monitor.
    private List<Tail> due = new ArrayList<>();

    /// Null if direct I/O is turned off or unavailable.
    private final @Nullable Direct direct;

    private volatile boolean disabled;

    /// `spares` has a block for each file of one write, for the copy of its partial last block.
    private record Direct(DirectWrites writes, ByteBuffer spares) {}

    TailWriter(
            Disk disk,
            Path directory,
            DiskSpace space,
            TailLimits limits,
            Executor background,
            Consumer<FsyncFailure> onFailed) {
        this.directory = directory;
        this.space = space;
        this.limits = limits;
        this.background = background;
        this.onFailed = onFailed;
        this.direct = limits.directWrites() ? openDirect(disk) : null;
    }

    private @Nullable Direct openDirect(Disk disk) {
        try {
            ByteBuffer spares = disk.memory(directory, FILES_AT_ONCE.value() * limits.blockBytes())
                    .bytes();
            return new Direct(disk.directWrites(directory), spares);
        } catch (IOException e) {
            disable(e);
            return null;
        }
    }

    private void disable(IOException cause) {
        if (disabled) return;
        disabled = true;
        LOG.atInfo()
                .addKeyValue("directory", directory)
                .addKeyValue("reason", cause.getMessage())
                .log("direct I/O is unavailable; every append is written to the page cache, which is slower");
    }

    /// What a tail needs to be written late. Null if direct I/O or disk space is not available.
    @Nullable
    Preallocation preallocation(Path path, long sizeBytes) {
        if (direct == null || disabled || !space.isAmple()) return null;
        try {
            return new Preallocation(direct.writes, space, path, sizeBytes);
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("file", path).setCause(e).log("could not open a segment for direct I/O");
            return null;
        }
    }

    /// Writes the whole blocks of `tail` in the background.
    void writeSoon(Tail tail) {
        synchronized (this) {
            due.add(tail);
            if (due.size() > 1) return;
        }
        background.execute(() -> {
            try {
                write(takeDue(), Pace.IN_PIECES, false);
            } catch (FsyncFailure reported) {
                // Already reported.
            }
        });
    }

    private synchronized List<Tail> takeDue() {
        List<Tail> taken = due;
        due = new ArrayList<>();
        return taken;
    }

    /// Writes everything that `tails` hold. The following fsync shows whether the bytes reached the disk.
    void writeAll(List<Tail> tails, Pace pace) throws FsyncFailure {
        List<Tail> behind = new ArrayList<>(tails.size());
        for (Tail tail : tails) if (!tail.isWrittenTo(tail.size())) behind.add(tail);
        write(behind, pace, true);
    }

    private void write(List<Tail> tails, Pace pace, boolean withLastBlock) throws FsyncFailure {
        if (direct == null) return;
        long maxBytes = pace == Pace.AT_ONCE ? Long.MAX_VALUE : limits.pieceBytes();
        for (Iterator<Tail> left = tails.iterator(); left.hasNext(); ) {
            locked(() -> writeNext(direct, left, maxBytes, withLastBlock));
        }
    }

    /// Writes tails from `left` until `maxBytes` or [#FILES_AT_ONCE] are reached.
    private void writeNext(Direct to, Iterator<Tail> left, long maxBytes, boolean withLastBlock) throws IOException {
        List<Tail> tails = new ArrayList<>();
        List<DirectWrites.Write> writes = new ArrayList<>();
        for (long bytes = 0; left.hasNext() && bytes < maxBytes && !FILES_AT_ONCE.isReachedBy(writes.size()); ) {
            Tail tail = left.next();
            ByteBuffer spare = to.spares.slice(writes.size() * limits.blockBytes(), limits.blockBytes());
            DirectWrites.Write write = tail.beginWrite(withLastBlock ? spare : null);
            if (write == null) continue;
            bytes += write.bytes();
            if (tail.isWrittenDirectly()) {
                tails.add(tail);
                writes.add(write);
            } else {
                tail.writeBuffered(write.position(), write.pieces());
                tail.onWritten();
            }
        }
        try {
            to.writes.write(writes);
            tails.forEach(Tail::onWritten);
        } catch (IOException e) {
            for (Tail tail : tails) tail.spill();
            disable(e);
        }
    }

    /// Moves the unwritten bytes of `tail` to the page cache, where all its further writes go too.
    void spill(Tail tail) throws FsyncFailure {
        if (!tail.spillIfQuiet()) locked(tail::spill);
    }

    private void locked(FsyncFailure.Sync step) throws FsyncFailure {
        lock.lock();
        try {
            FsyncFailure.check(step);
        } catch (FsyncFailure e) {
            onFailed.accept(e);
            throw e;
        } finally {
            lock.unlock();
        }
    }

    /// Call after all tails have ended.
    void close() throws IOException {
        disabled = true;
        if (direct != null) direct.writes.close();
    }
}
