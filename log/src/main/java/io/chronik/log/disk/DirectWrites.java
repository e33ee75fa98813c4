package io.chronik.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/// Writes that pass by the page cache, to many files of one file system at once. Like any other they are durable when
/// their file, or the file system, is synced afterwards.
public interface DirectWrites extends AutoCloseable {
    /// To write from. It begins at a page, and its content is undefined.
    ByteBuffer allocate(int bytes) throws IOException;

    /// Returns a descriptor of the file, which exists.
    int open(Path path) throws IOException;

    /// Lets the file grow to `to`, by blocks of its own from `from` on. They read as zeros. After an exception it may
    /// have grown by some of them.
    void reserve(int descriptor, long from, long to) throws IOException;

    /// Returns, or throws, when none of them is under way any more. One caller at a time.
    void write(List<Write> writes) throws IOException;

    void close(int descriptor) throws IOException;

    @Override
    void close() throws IOException;

    /// `pieces`, one behind the other, within the file. All is in whole blocks, of memory from [#allocate].
    record Write(int descriptor, long position, List<ByteBuffer> pieces) {}
}
