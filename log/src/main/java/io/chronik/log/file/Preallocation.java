package io.chronik.log.file;

import io.chronik.log.disk.DirectWrites;
import io.chronik.log.disk.DiskSpace;
import java.io.IOException;
import java.nio.file.Path;

/// A file's descriptor for direct I/O, and the disk blocks that are preallocated for it. Not thread-safe.
final class Preallocation {
    private final DirectWrites writes;
    private final DiskSpace space;
    private final int stepBytes;
    private final int descriptor;
    private long end;

    Preallocation(DirectWrites writes, DiskSpace space, TailLimits limits, Path path, long sizeBytes)
            throws IOException {
        this.writes = writes;
        this.space = space;
        this.stepBytes = limits.aheadBytes();
        this.descriptor = writes.open(path);
        this.end = sizeBytes;
    }

    int descriptor() {
        return descriptor;
    }

    /// Preallocates whole blocks up to `position` if necessary. Returns false if that is not possible.
    boolean reaches(long position) {
        if (position <= end) return true;
        long newEnd = Math.ceilDiv(position, stepBytes) * stepBytes;
        // Recovery rejects a segment file of 2 GiB or more.
        if (newEnd > Integer.MAX_VALUE || !space.isAmple()) return false;
        try {
            writes.reserve(descriptor, end, newEnd);
        } catch (IOException failed) {
            // The caller falls back to a buffered write, which reports the error if it persists.
            return false;
        }
        end = newEnd;
        return true;
    }

    void close() throws IOException {
        writes.close(descriptor);
    }
}
