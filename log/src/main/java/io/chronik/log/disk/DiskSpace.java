package io.chronik.log.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/// Keeps records out of the last of a disk. What makes room again has to be written itself: that a topic is deleted or
/// keeps less, and where a log begins when its oldest segments go. Asks the disk once for many appends. Any thread.
public final class DiskSpace {
    private static final long MOST_KEPT_BYTES = 64L << 20;

    /// Of a small disk so much is kept.
    private static final int KEPT_SHARE = 32;

    private static final long ASK_AFTER_BYTES = 16L << 20;

    private static final long AMPLE_BYTES = 1L << 30;

    private final Disk disk;
    private final Path directory;
    private final long keptBytes;

    /// May be written before the disk is asked again.
    private final AtomicLong grantedBytes = new AtomicLong();

    private volatile boolean ample = true;

    private DiskSpace(Disk disk, Path directory, long keptBytes) {
        this.disk = disk;
        this.directory = directory;
        this.keptBytes = keptBytes;
    }

    public static DiskSpace of(Disk disk, Path directory) throws IOException {
        return new DiskSpace(disk, directory, Math.min(MOST_KEPT_BYTES, disk.totalBytes(directory) / KEPT_SHARE));
    }

    /// For a log that may have all there is.
    public static DiskSpace all(Disk disk, Path directory) {
        return new DiskSpace(disk, directory, 0);
    }

    /// For `bytes` of records. Throws [DiskFull] when they would need what is kept.
    public void take(int bytes) throws DiskFull {
        // Some file systems do not tell their size: those are full when they say so.
        if (keptBytes == 0 || grantedBytes.addAndGet(-bytes) >= 0) return;
        long left = usableBytes() - keptBytes - bytes;
        ample = left >= AMPLE_BYTES;
        // Others write to the disk, too.
        grantedBytes.set(Math.clamp(left / 2, 0, ASK_AFTER_BYTES));
        if (left < 0)
            throw new DiskFull("the disk is full, but for what the node itself needs (" + keptBytes + " bytes)");
    }

    /// Whether files may take blocks ahead of their records, and nobody misses them.
    public boolean isAmple() {
        return ample;
    }

    private long usableBytes() {
        try {
            return disk.usableBytes(directory);
        } catch (IOException unknown) {
            return Long.MAX_VALUE;
        }
    }

    /// There may be some room, and none for records.
    public static final class DiskFull extends IOException {
        private static final long serialVersionUID = 1L;

        private DiskFull(String message) {
            super(message);
        }
    }
}
