package io.chronik.log.file;

import io.chronik.log.disk.DirectWrites;
import io.chronik.log.disk.DiskSpace;
import java.io.IOException;
import java.nio.file.Path;

/// A file that is open for direct writes, and the blocks that it has been given ahead of them. One thread at a time.
final class Preallocation {
    private final DirectWrites writes;
    private final DiskSpace room;
    private final int stepBytes;
    private final int descriptor;
    private long end;

    Preallocation(DirectWrites writes, DiskSpace room, TailLimits limits, Path path, long sizeBytes)
            throws IOException {
        this.writes = writes;
        this.room = room;
        this.stepBytes = limits.aheadBytes();
        this.descriptor = writes.open(path);
        this.end = sizeBytes;
    }

    int descriptor() {
        return descriptor;
    }

    /// Whether the file has whole blocks up to `position`, or gets them now.
    boolean reaches(long position) {
        if (position <= end) return true;
        long newEnd = Math.ceilDiv(position, stepBytes) * stepBytes;
        // Recovery refuses a larger file.
        if (newEnd > Integer.MAX_VALUE || !room.isAmple()) return false;
        try {
            writes.reserve(descriptor, end, newEnd);
        } catch (IOException refused) {
            // The ordinary write that follows tells what is the matter, if anything is.
            return false;
        }
        end = newEnd;
        return true;
    }

    void close() throws IOException {
        writes.close(descriptor);
    }
}
