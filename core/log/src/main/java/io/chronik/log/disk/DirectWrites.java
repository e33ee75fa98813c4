package io.chronik.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/// Direct I/O writes to many files of one file system at once. Like buffered writes, they are durable only after an
/// fsync of the file or the file system.
public interface DirectWrites extends AutoCloseable {
    /// Opens an existing file and returns its descriptor.
    int open(Path path) throws IOException;

    /// Preallocates [from, to), extending the file. The new blocks read as zeros. After an exception, the file may
    /// have grown by a part of the range.
    void reserve(int descriptor, long from, long to) throws IOException;

    /// Returns or throws only when none of the writes is in progress any more. One caller at a time.
    void write(List<Write> writes) throws IOException;

    void close(int descriptor) throws IOException;

    @Override
    void close() throws IOException;

    /// Writes `pieces` consecutively at `position`, within the file's size. The position and lengths are multiples
    /// of the block size, and the memory comes from [Disk#memory].
    record Write(int descriptor, long position, List<ByteBuffer> pieces) {
        public long bytes() {
            long bytes = 0;
            for (ByteBuffer piece : pieces) bytes += piece.remaining();
            return bytes;
        }
    }
}
