package io.chronik.log.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/// Makes the names in one directory durable for many who created some: those who ask while a sync runs share the
/// next.
public final class DirectorySync {
    private final Disk disk;
    private final Path directory;
    private final AtomicLong asked = new AtomicLong();
    private long done;

    public DirectorySync(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    public Path directory() {
        return directory;
    }

    /// Returns when what the caller did in the directory before is durable.
    public void sync() throws IOException {
        long mine = asked.incrementAndGet();
        synchronized (this) {
            if (done >= mine) return;
            long covered = asked.get();
            FsyncFailure.check(() -> disk.syncDirectory(directory));
            done = covered;
        }
    }
}
