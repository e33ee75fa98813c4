package io.chronik.log.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/// Keeps a reserve of free disk space that records may not use. Freeing space needs writes of its own: the metadata
/// that deletes a topic or lowers its retention, and a log's new start offset. Free space is queried once for many
/// appends. Thread-safe.
public final class DiskSpace {
    private static final long MOST_KEPT_BYTES = 64L << 20;

    /// On a small disk, the reserve is the total size divided by this.
    private static final int KEPT_SHARE = 32;

    private static final long ASK_AFTER_BYTES = 16L << 20;

    private static final long AMPLE_BYTES = 1L << 30;

    private final Disk disk;
    private final Path directory;
    private final long keptBytes;

    /// How many bytes may be written before free space is queried again.
    private final AtomicLong grantedBytes = new AtomicLong();

    private volatile boolean ample = true;
    private volatile Runnable failedAppends = () -> {};

    private DiskSpace(Disk disk, Path directory, long keptBytes) {
        this.disk = disk;
        this.directory = directory;
        this.keptBytes = keptBytes;
    }

    public static DiskSpace of(Disk disk, Path directory) throws IOException {
        return new DiskSpace(disk, directory, reserveBytes(disk, directory));
    }

    public static long reserveBytes(Disk disk, Path directory) throws IOException {
        return Math.min(MOST_KEPT_BYTES, disk.totalBytes(directory) / KEPT_SHARE);
    }

    /// `listener` runs for each append that the disk does not take.
    public void watchFailedAppends(Runnable listener) {
        failedAppends = listener;
    }

    public void onAppendFailed() {
        failedAppends.run();
    }

    /// No reserve: the log may fill the disk.
    public static DiskSpace all(Disk disk, Path directory) {
        return new DiskSpace(disk, directory, 0);
    }

    /// Accounts for `bytes` of records. Throws [DiskFull] if they would use the reserve.
    public void take(int bytes) throws DiskFull {
        // Some file systems report no size. They have no reserve, and are full when a write fails.
        if (keptBytes == 0 || grantedBytes.addAndGet(-bytes) >= 0) return;
        long left = usableBytes() - keptBytes - bytes;
        ample = left >= AMPLE_BYTES;
        // Grant only half, because other processes write to the disk too.
        grantedBytes.set(Math.clamp(left / 2, 0, ASK_AFTER_BYTES));
        if (left < 0) throw new DiskFull("the disk is full except for the node's reserve (" + keptBytes + " bytes)");
    }

    /// Whether there is enough free space to preallocate blocks.
    public boolean isAmple() {
        return ample;
    }

    /// Whether `bytes` may be preallocated. They count towards the next query of the free space.
    public boolean mayPreallocate(long bytes) {
        grantedBytes.addAndGet(-bytes);
        return ample;
    }

    private long usableBytes() {
        try {
            return disk.usableBytes(directory);
        } catch (IOException unknown) {
            return Long.MAX_VALUE;
        }
    }

    /// Only the reserve is left.
    public static final class DiskFull extends IOException {
        private static final long serialVersionUID = 1L;

        private DiskFull(String message) {
            super(message);
        }
    }
}
