package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Finds batch boundaries in one segment by skipping from header to header, starting at a position from an index.
/// It verifies nothing, unlike [BatchCursor]. An instance serves one read, on any thread.
public final class SegmentReader implements AutoCloseable {
    private static final int WINDOW_BYTES = 4096;

    private static final ByteBuffer NO_WINDOW = ByteBuffer.allocate(0);

    /// This thread's unused buffer. A reader takes it out, because one read may open a second reader to rebuild an
    /// index.
    private static final ThreadLocal<@Nullable ByteBuffer> SPARE_WINDOW = new ThreadLocal<>();

    private final Segment segment;
    private final DiskFile file;
    private final int end;

    /// Empty until a header is needed. A read at the end of the log needs none.
    private ByteBuffer window = NO_WINDOW;

    private int windowAt;

    /// `end` must be a batch boundary.
    public SegmentReader(Segment segment, int end) throws IOException {
        this.segment = segment;
        this.file = segment.file().acquire();
        this.end = end;
    }

    /// The position of the first batch at or after position `from` whose last offset is at least `offset`, or the
    /// end if there is none.
    public int find(long offset, int from) throws IOException {
        int position = from;
        while (position < end) {
            int at = header(position);
            if (BatchHeader.lastOffset(window, at) >= offset) return position;
            position += sizeAt(position);
        }
        return end;
    }

    /// The last batch boundary at or below `limit`, searching from the boundary `from`.
    public int lastBoundary(int from, int limit) throws IOException {
        int position = from;
        while (position < end) {
            int next = position + sizeAt(position);
            if (next > limit) return position;
            position = next;
        }
        return position;
    }

    public int sizeAt(int position) throws IOException {
        return (int) BatchHeader.sizeBytes(window(), header(position));
    }

    public long baseOffsetAt(int position) throws IOException {
        return BatchHeader.baseOffset(window(), header(position));
    }

    /// Loads the header at `position` and returns its index in the window.
    private int header(int position) throws IOException {
        boolean outside = position < windowAt || position + BatchHeader.SIZE > windowAt + window.limit();
        if (outside) {
            window().clear().limit(Math.min(WINDOW_BYTES, end - position));
            file.read(window, position);
            window.flip();
            windowAt = position;
        }
        int at = position - windowAt;
        if (window.limit() - at < BatchHeader.SIZE
                || !BatchHeader.isPlausible(window, at)
                || BatchHeader.sizeBytes(window, at) > end - position
                || BatchHeader.baseOffset(window, at) < segment.baseOffset()) {
            throw new LogDamaged("no batch at position " + position + " of " + file.path());
        }
        return at;
    }

    private void returnWindow() {
        if (window.capacity() > 0) SPARE_WINDOW.set(window);
    }

    private ByteBuffer window() {
        if (window.capacity() > 0) return window;
        ByteBuffer spare = SPARE_WINDOW.get();
        SPARE_WINDOW.remove();
        window = (spare == null ? ByteBuffer.allocateDirect(WINDOW_BYTES) : spare)
                .clear()
                .limit(0);
        return window;
    }

    /// Ends the read but keeps the file acquired. The caller must release it.
    public DiskFile detachFile() {
        returnWindow();
        return file;
    }

    @Override
    public void close() {
        segment.file().release();
        returnWindow();
    }
}
