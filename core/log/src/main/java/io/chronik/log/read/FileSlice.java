package io.chronik.log.read;

import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.file.Tail;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.SegmentIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;

/// A range of a local segment file, which stays open until the slice is closed.
record FileSlice(
        LogState state,
        Segment segment,
        DiskFile file,
        long baseOffset,
        long endOffset,
        long filePosition,
        int sizeBytes)
        implements LogSlice {
    /// This range, as a [TailSlice] if its file has a tail.
    LogSlice withTail() {
        return file instanceof Tail tail ? new TailSlice(this, tail) : this;
    }

    @Override
    public Optional<FileChannel> channel() {
        return file.channel();
    }

    @Override
    public ByteBuffer copy() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes);
        copyTo(bytes);
        return bytes.flip();
    }

    @Override
    public void copyTo(int from, ByteBuffer target) throws IOException {
        file.readFully(target, filePosition + from, Math.min(target.remaining(), sizeBytes - from));
    }

    @Override
    public FileSlice part(int from, int partBytes, long partOffset) {
        segment.file().retain();
        return new FileSlice(state, segment, file, partOffset, UNKNOWN_END, filePosition + from, partBytes);
    }

    @Override
    public LogSlice reopened() throws IOException {
        return new FileSlice(state, segment, segment.file().acquire(), baseOffset, endOffset, filePosition, sizeBytes)
                .withTail();
    }

    @Override
    public void verifyAgain() throws IOException {
        int at = state.indexOf(segment.baseOffset());
        // The index files may be gone, and the descriptor is all that is left of a deleted segment.
        SegmentIndex index = state.files().indexes().inMemory(segment).orElse(null);
        var expected =
                new BatchCursor.Expected(segment, state.endPosition(at), state.nextOffset(at), index, state.epochs());
        try (BatchCursor cursor = new BatchCursor(expected, state.files().damage(), file::read)) {
            cursor.retryDamaged();
            cursor.startAt((int) filePosition, baseOffset);
            cursor.expect(sizeBytes);
            while (cursor.nextPosition() < filePosition + sizeBytes) {
                if (!cursor.next() || cursor.hole() != null)
                    throw new IOException(file.path() + " changed during a read at position " + cursor.position());
            }
        }
    }

    @Override
    public void close() {
        segment.file().release();
    }

    /// There is nothing to read at `baseOffset` yet.
    record Empty(long baseOffset) implements LogSlice {
        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public long filePosition() {
            return 0;
        }

        @Override
        public Optional<FileChannel> channel() {
            return Optional.empty();
        }

        @Override
        public ByteBuffer copy() {
            return ByteBuffer.allocate(0);
        }

        @Override
        public LogSlice part(int from, int sizeBytes, long partOffset) {
            return this;
        }

        @Override
        public void close() {}
    }
}
