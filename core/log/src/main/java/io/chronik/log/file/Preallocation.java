package io.chronik.log.file;

import io.chronik.log.disk.DirectWrites;
import io.chronik.log.space.DiskSpace;
import java.io.IOException;
import java.nio.file.Path;

/// A file's descriptor for direct I/O, and the disk blocks that are preallocated for it. Not thread-safe.
final class Preallocation {
    private final DirectWrites writes;
    private final DiskSpace space;
    private final int descriptor;
    private long end;

    Preallocation(DirectWrites writes, DiskSpace space, Path path, long sizeBytes) throws IOException {
        this.writes = writes;
        this.space = space;
        this.descriptor = writes.open(path);
        this.end = sizeBytes;
    }

    int descriptor() {
        return descriptor;
    }

    long end() {
        return end;
    }

    /// Preallocates up to the first multiple of `stepBytes` at or above `position`. Returns false if that is not
    /// possible.
    boolean extendTo(long position, int stepBytes) {
        long newEnd = Math.ceilDiv(position, stepBytes) * stepBytes;
        // Recovery rejects a segment file of 2 GiB or more.
        if (newEnd > Integer.MAX_VALUE || !space.mayPreallocate(newEnd - end)) return false;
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
