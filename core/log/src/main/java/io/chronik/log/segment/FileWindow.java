package io.chronik.log.segment;

import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.BitSet;
import java.util.Deque;
import java.util.concurrent.LinkedBlockingDeque;

/// A part of a file in a pooled buffer, which is small enough to stay in the CPU cache. Bytes that the file lacks
/// or the disk cannot read appear as zeros, and [#isUnreadable] tells them from real ones. Not thread-safe.
public final class FileWindow implements AutoCloseable {
    private static final int BYTES = 256 << 10;

    /// A buffer that does not fit is left to the garbage collector.
    private static final Deque<ByteBuffer> SPARE = new LinkedBlockingDeque<>(32);

    private static final byte[] ZEROS = new byte[Disk.PAGE_BYTES];

    /// Reads like [Disk.DiskFile#read].
    public interface Source {
        Source MISSING = (_, _) -> 0;

        int read(ByteBuffer target, long position) throws IOException;
    }

    private final Source source;
    private final int end;
    private final ByteBuffer bytes;

    /// The file position of the buffer's first byte.
    private int start;

    private long wantedEnd = Long.MAX_VALUE;

    private final BitSet unreadablePages = new BitSet(0);

    /// Where a read has found the file to end.
    private int fileEnd = Integer.MAX_VALUE;

    private boolean closed;

    FileWindow(Source source, int end) {
        this.source = source;
        this.end = end;
        ByteBuffer spare = SPARE.pollFirst();
        this.bytes = (spare == null ? ByteBuffer.allocateDirect(BYTES) : spare).limit(0);
    }

    /// Reads little beyond `position` unless it is asked for.
    void readAheadTo(long position) {
        wantedEnd = position;
    }

    /// Whether any of [from, to) was asked for and could not be read.
    boolean isUnreadable(int from, int to) {
        int page = unreadablePages.nextSetBit(from / Disk.PAGE_BYTES);
        return to > fileEnd || (page >= 0 && page * Disk.PAGE_BYTES < to);
    }

    ByteBuffer bytes() {
        return bytes;
    }

    /// Makes [position, position + count) part of [#bytes()], and returns its index there.
    int load(int position, int count) throws IOException {
        if (position < start || position - start + count > bytes.limit()) fill(position, count);
        return position - start;
    }

    /// The first bytes of [from, to), at least one.
    ByteBuffer piece(int from, int to) throws IOException {
        if (from < start || from - start >= bytes.limit()) fill(from, to - from);
        return bytes.slice(from - start, Math.min(to, start + bytes.limit()) - from);
    }

    private void fill(int position, int count) throws IOException {
        long wanted = Math.max(wantedEnd - position, (long) count + Disk.PAGE_BYTES);
        start = position;
        bytes.clear().limit((int) Math.min(wanted, Math.min(BYTES, end - position)));
        try {
            read(bytes, position);
        } catch (IOException somePage) {
            readByPage();
        }
    }

    private void readByPage() throws ClosedChannelException {
        for (int at = 0, count; at < bytes.limit(); at += count) {
            count = Math.min(bytes.limit() - at, Disk.PAGE_BYTES - (start + at) % Disk.PAGE_BYTES);
            try {
                read(bytes.slice(at, count), start + at);
            } catch (ClosedChannelException notTheDisk) {
                throw notTheDisk;
            } catch (IOException unreadable) {
                bytes.put(at, ZEROS, 0, count);
                unreadablePages.set((start + at) / Disk.PAGE_BYTES);
            }
        }
    }

    private void read(ByteBuffer target, int position) throws IOException {
        int count = source.read(target, position);
        if (target.hasRemaining()) fileEnd = Math.min(fileEnd, position + count);
        while (target.hasRemaining()) target.put(ZEROS, 0, Math.min(ZEROS.length, target.remaining()));
    }

    @Override
    public void close() {
        if (!closed) SPARE.offerFirst(bytes);
        closed = true;
    }
}
