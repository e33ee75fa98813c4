package io.chronik.log.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Optional;

/// Consecutive complete batches in one file. The slice keeps the file open until [#close()], even if retention
/// deletes it meanwhile. Close it exactly once, from any thread.
public non-sealed interface LogSlice extends ReadResult, AutoCloseable {
    long UNKNOWN_END = -1;

    int sizeBytes();

    /// Base offset of the first batch, or the fetch offset when the slice is empty.
    long baseOffset();

    /// The offset after the last batch. Known only if the batches were verified in a local file, and otherwise
    /// [#UNKNOWN_END].
    default long endOffset() {
        return UNKNOWN_END;
    }

    /// Position of the first byte in the segment file.
    long filePosition();

    /// Whether the bytes were in the log's in-memory tail when the slice was taken. Its file may not have them.
    default boolean isInMemory() {
        return false;
    }

    /// The channel for sendfile. Empty if the slice is in memory or the file lacks a part of it, and on a
    /// simulated disk.
    Optional<FileChannel> channel();

    /// Views of the tail's memory that hold the bytes, in order, for a gathered write. They are valid until
    /// [#close()], and must not be written to. Empty if the slice is not in memory or too much memory is lent; the
    /// caller then copies. Call it at most once.
    default List<ByteBuffer> lend() {
        return List.of();
    }

    /// Copies the bytes to `target`, and advances its position.
    default void copyTo(ByteBuffer target) throws IOException {
        copyTo(0, target);
    }

    /// Copies the bytes from the byte `from` of the slice to `target`, as many as it has room for, and advances its
    /// position.
    default void copyTo(int from, ByteBuffer target) throws IOException {
        ByteBuffer all = copy();
        target.put(all.slice(all.position() + from, Math.min(target.remaining(), all.remaining() - from)));
    }

    /// The whole batches in `sizeBytes` from the byte `from` on, of which the first has `baseOffset`. The part keeps
    /// the file open by itself, and must be closed too.
    LogSlice part(int from, int sizeBytes, long baseOffset);

    /// Another slice of the same bytes, also after this one was closed. Throws if they are in no local file.
    default LogSlice reopened() throws IOException {
        throw new IOException("the records at offset " + baseOffset() + " are in no local file");
    }

    /// Takes over this slice for a peer that may read it much later, or never. The result need not keep downloaded
    /// bytes in memory: its `copyTo` may copy only some, and then throw [NotLoaded].
    default LogSlice forSlowPeer() {
        return this;
    }

    /// Verifies the batches once more, after their bytes were taken from the file. Throws if they are damaged now, so
    /// that those bytes may have been wrong.
    default void verifyAgain() throws IOException {}

    /// Copies the bytes to the heap.
    ByteBuffer copy() throws IOException;

    @Override
    void close();
}
