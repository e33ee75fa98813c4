package io.chronik.log.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/// Fsyncs one directory for many callers. Callers that arrive during an fsync share the next one.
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

    /// Returns when the caller's earlier changes to the directory are durable.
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
