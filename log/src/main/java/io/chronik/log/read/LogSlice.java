package io.chronik.log.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;

/// Consecutive complete batches in one file. The slice keeps the file open until [#close()], even if retention
/// deletes it meanwhile. Close it exactly once, from any thread.
public non-sealed interface LogSlice extends ReadResult, AutoCloseable {
    int sizeBytes();

    /// Base offset of the first batch, or the fetch offset when the slice is empty.
    long baseOffset();

    /// Position of the first byte in the segment file.
    long filePosition();

    /// The channel for sendfile. Empty on a simulated disk.
    Optional<FileChannel> channel();

    /// Copies the bytes to the heap, for TLS, coordinators and simulated disks.
    ByteBuffer copy() throws IOException;

    @Override
    void close();
}
