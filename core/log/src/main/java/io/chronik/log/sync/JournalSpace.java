package io.chronik.log.sync;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.DiskFull;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// Allocates the blocks of the [CommitJournal]'s file by writing zeros, so that writing a record never changes the
/// file's size or block allocation.
record JournalSpace(Disk disk, DiskSpace space, Path path) {
    private static final int ZEROS_BYTES = 1 << 20;

    /// The journal grows only if this many times its new size is free.
    private static final int FREE_TIMES = 16;

    /// Durably creates the file. It appears only when it is complete.
    void create(int sizeBytes) throws IOException {
        if (space.roomBytes(Writer.CACHE) < sizeBytes
                || sizeBytes > space.limits().maxJournalBytes()) throw new DiskFull("no room for " + path);
        Path unfinished = path.resolveSibling(path.getFileName() + ".tmp");
        try {
            writeZeros(unfinished, 0, sizeBytes);
        } catch (IOException e) {
            disk.delete(unfinished);
            throw e;
        }
        disk.rename(unfinished, path);
        disk.syncDirectory(path.resolveSibling(""));
    }

    /// Durably extends the file, which may be in use. Returns false if the disk is too full for that.
    boolean extend(int fromBytes, int toBytes) throws IOException {
        if (space.roomBytes(Writer.BACKGROUND) / FREE_TIMES < toBytes) return false;
        writeZeros(path, fromBytes, toBytes);
        return true;
    }

    private void writeZeros(Path target, int from, int to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect(Math.min(ZEROS_BYTES, to - from));
        try (DiskFile file = disk.open(target, true)) {
            for (int at = from; at < to; at += zeros.limit()) {
                file.write(zeros.clear().limit(Math.min(zeros.capacity(), to - at)), at);
            }
            file.sync();
        }
        disk.dropCached(target, from, to);
    }
}
