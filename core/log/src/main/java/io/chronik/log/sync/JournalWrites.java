package io.chronik.log.sync;

import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The overlapped writes of a [JournalFile] that are in progress, and their buffers. Guarded by the journal's
/// monitor.
final class JournalWrites {
    /// A larger record is limited by the disk's bandwidth, and gains nothing from overlapping.
    private static final int BUFFER_BYTES = 512 << 10;

    private final Disk disk;
    private final Path path;
    private final TreeSet<Long> sequences = new TreeSet<>();
    private @Nullable ByteBuffer buffers;

    JournalWrites(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    boolean areInProgress() {
        return !sequences.isEmpty();
    }

    /// How far the oldest write in progress is before `sequence`.
    int unfinishedBefore(long sequence) {
        return sequences.isEmpty() ? 0 : (int) (sequence - sequences.first());
    }

    boolean canTake(long sequence, long recordBytes) {
        return recordBytes <= BUFFER_BYTES && unfinishedBefore(sequence) < OverlapPolicy.MAX_WRITES;
    }

    ByteBuffer bufferFor(long sequence) throws IOException {
        if (buffers == null) buffers = disk.uncachedBuffer(path, OverlapPolicy.MAX_WRITES * BUFFER_BYTES);
        return buffers.slice((int) (sequence % OverlapPolicy.MAX_WRITES) * BUFFER_BYTES, BUFFER_BYTES);
    }

    void onBegun(long sequence) {
        sequences.add(sequence);
    }

    void onEnded(long sequence) {
        sequences.remove(sequence);
    }
}
