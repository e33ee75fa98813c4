package io.chronik.log.file;

import io.chronik.base.Invariant;
import io.chronik.log.disk.DescriptorWait;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.FsyncFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A reference-counted segment file that is opened on demand and closed by [OpenFiles] when idle. Every
/// [#acquire()] must be paired with one [#release()]. In between, the file stays readable even if it is deleted.
/// Thread-safe.
///
/// [RecentBatches], which makes reads at the end of the log cheap, is dropped when the file is closed, so an idle
/// log uses neither a descriptor nor that memory.
public final class SegmentFile {
    private static final int CLOSED = -1;

    private final OpenFiles openFiles;
    private final Path path;

    /// The number of users, or CLOSED. Only [OpenFiles] changes it to or from CLOSED, under its lock.
    private final AtomicInteger users = new AtomicInteger(CLOSED);

    private final Object syncing = new Object();
    private final Object endingTail = new Object();
    private volatile boolean recentlyUsed;
    private volatile boolean retired;

    /// The path may now belong to another file, so it is never opened again.
    private volatile boolean replaced;
    private @Nullable DiskFile file;

    /// While there is a tail, it is handed out instead of `file`, and keeps that open.
    private volatile @Nullable Tail tail;
    /// The positions of the newest batches.
    private volatile @Nullable RecentBatches recent;

    public SegmentFile(OpenFiles openFiles, Path path) {
        this.openFiles = openFiles;
        this.path = path;
    }

    public Path path() {
        return path;
    }

    public DiskFile acquire() throws IOException {
        return acquire(false);
    }

    public DiskFile create() throws IOException {
        return acquire(true);
    }

    private DiskFile acquire(boolean create) throws IOException {
        while (true) {
            int count = users.get();
            if (count == CLOSED) {
                openFiles.open(this, create);
            } else if (users.compareAndSet(count, count + 1)) {
                recentlyUsed = true;
                Tail held = tail;
                if (held != null) return held;
                DiskFile open = file;
                if (open == null) throw new IllegalStateException("open without a file: " + path);
                return open;
            }
        }
    }

    /// Adds a user, on behalf of one that has not released the file yet.
    public void retain() {
        int before = users.getAndIncrement();
        Invariant.check(before > 0, "retained without a user: %d", before, 0);
    }

    public void release() {
        int left = users.decrementAndGet();
        Invariant.check(left >= 0, "released more often than acquired: %d", left, 0);
        if (left == 0 && retired) openFiles.close(this);
    }

    /// Fsyncs the file. Calls are serialized, because the kernel reports a failed write-back only once: the thread
    /// that sees the error must set `failure` before another thread trusts its own successful fsync.
    public void sync(AtomicReference<Throwable> failure) throws IOException {
        DiskFile open = DescriptorWait.around(this::acquire);
        try {
            synchronized (syncing) {
                Throwable earlier = failure.get();
                if (earlier != null) throw new IOException("an earlier fsync in this data directory failed", earlier);
                sync(open, failure);
            }
        } finally {
            release();
        }
    }

    private static void sync(DiskFile open, AtomicReference<Throwable> failure) throws IOException {
        try {
            FsyncFailure.check(open::sync);
        } catch (IOException | RuntimeException e) {
            failure.compareAndSet(null, e);
            throw e;
        }
    }

    public @Nullable Tail tail() {
        return tail;
    }

    interface TailMaker {
        Tail of(DiskFile plain) throws IOException;
    }

    interface TailEnder {
        void end(Tail tail) throws FsyncFailure;
    }

    /// Called on the log's lane. Earlier users keep the plain file, which is safe because they know of no bytes
    /// that only the tail has.
    void beginTail(TailMaker maker) throws IOException {
        DiskFile plain = acquire();
        try {
            tail = maker.of(plain);
        } catch (IOException e) {
            release();
            throw e;
        }
    }

    /// When this returns the file has no tail, even if another thread was already ending it.
    void endTail(TailEnder ender) throws FsyncFailure {
        synchronized (endingTail) {
            Tail held = tail;
            if (held == null) return;
            ender.end(held);
            tail = null;
        }
        release();
    }

    /// Appends the bytes [from, to) of the file to `target`.
    public void read(int from, int to, ByteBuffer target) throws IOException {
        DiskFile open = acquire();
        try {
            open.readFully(target, from, to - from);
        } finally {
            release();
        }
    }

    /// Records a batch at `position`. Called on the log's lane, while the file is kept open.
    /// After a gap it forgets the earlier batches, the last of which would seem to contain the missing offsets.
    public void addRecent(int relativeOffset, int position, boolean followsGap) {
        recent = RecentBatches.append(followsGap ? null : recent, relativeOffset, position);
    }

    public @Nullable RecentBatches recent() {
        return recent;
    }

    /// Call on the log's lane after the segment is rolled or truncated.
    public void forgetRecent() {
        recent = null;
    }

    /// Closes the file as soon as it is unused. It can be opened again unless it has been deleted.
    public void retire() {
        retired = true;
        openFiles.close(this);
    }

    /// The file is about to be replaced or deleted. Current users keep it, but it is never opened again.
    public void onReplaced() {
        openFiles.replace(this);
    }

    // The remaining methods are called by OpenFiles, under its lock.

    boolean isReplaced() {
        return replaced;
    }

    void setReplaced() {
        replaced = true;
    }

    boolean isOpen() {
        return users.get() != CLOSED;
    }

    void onOpened(DiskFile opened) {
        file = opened;
        retired = false;
        users.set(0);
    }

    /// Whether the file has been used since the last call.
    boolean takeRecentlyUsed() {
        boolean used = recentlyUsed;
        recentlyUsed = false;
        return used;
    }

    /// Marks the file as closed and returns it for the caller to close. Returns null if it is in use.
    @Nullable
    DiskFile closeIfUnused() {
        if (!users.compareAndSet(0, CLOSED)) return null;
        DiskFile open = file;
        file = null;
        recent = null;
        return open;
    }
}
