package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Reads the batches of a segment file in order through one reusable buffer, the window. All positions are file
/// positions. Not thread-safe.
public final class BatchScanner {
    private static final int WINDOW_BYTES = 1 << 20;
    private static final int SECTOR_BYTES = 512;

    /// A shorter run of zeros is no evidence of a lost write.
    private static final int MIN_ZEROS = 8;

    private static final ByteBuffer ZEROS = ByteBuffer.allocate(4096);

    private static final ThreadLocal<ByteBuffer> WINDOW =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(WINDOW_BYTES));

    private final DiskFile file;
    private final int end;
    private ByteBuffer window;

    /// The file position of the window's first byte. The window's limit is the number of bytes that it holds.
    private int windowAt;

    public BatchScanner(DiskFile file, int end) {
        this.file = file;
        this.end = end;
        this.window = WINDOW.get();
        window.clear().limit(0);
    }

    public int end() {
        return end;
    }

    /// Whether there is a plausible header at `position` whose batch ends within the file.
    public boolean headerAt(int position) throws IOException {
        if (end - position < BatchHeader.SIZE) return false;
        load(position, BatchHeader.SIZE);
        int at = at(position);
        return BatchHeader.isPlausible(window, at) && BatchHeader.sizeBytes(window, at) <= end - position;
    }

    /// Whether there is a complete batch with a valid CRC at `position`.
    public boolean batchAt(int position) throws IOException {
        if (!headerAt(position)) return false;
        load(position, (int) BatchHeader.sizeBytes(window, at(position)));
        return BatchHeader.hasValidCrc(window, at(position));
    }

    public ByteBuffer buffer() {
        return window;
    }

    /// The index in [#buffer()] of `position`, which must be the position that was checked last.
    public int at(int position) {
        return position - windowAt;
    }

    public int sizeAt(int position) {
        return (int) BatchHeader.sizeBytes(window, at(position));
    }

    /// The first position at or after `from` with a valid batch whose base offset is at least `minBaseOffset`, or
    /// -1.
    public int findBatch(int from, long minBaseOffset) throws IOException {
        for (int position = from; position <= end - BatchHeader.SIZE; position++) {
            // Skip zeros quickly: no header is all zeros, and a preallocated file can have megabytes of them.
            position = Math.max(position, zerosEnd(position, end) - BatchHeader.SIZE);
            if (headerAt(position)
                    && BatchHeader.baseOffset(window, at(position)) >= minBaseOffset
                    && BatchHeader.baseOffset(window, at(position)) - minBaseOffset <= Integer.MAX_VALUE
                    && batchAt(position)) {
                return position;
            }
        }
        return -1;
    }

    /// Whether a sector in [from, to) contains only zeros. The first sector is checked from `from` on. A write that
    /// never reached the disk leaves such a sector, because segment files only grow and their blocks are new.
    public boolean hasZeroSector(int from, int to) throws IOException {
        int sector = from;
        while (sector < to) {
            int sectorEnd = Math.min(to, (sector / SECTOR_BYTES + 1) * SECTOR_BYTES);
            if (sectorEnd - sector >= MIN_ZEROS && zerosEnd(sector, sectorEnd) == sectorEnd) return true;
            sector = sectorEnd;
        }
        return false;
    }

    /// Whether the file ends inside the batch that begins at `position`.
    public boolean isCutShort(int position) throws IOException {
        if (end - position < BatchHeader.SIZE) return true;
        load(position, BatchHeader.SIZE);
        return BatchHeader.isPlausible(window, at(position))
                && BatchHeader.sizeBytes(window, at(position)) > end - position;
    }

    /// The position of the first nonzero byte in [from, to), or `to` if there is none.
    public int zerosEnd(int from, int to) throws IOException {
        for (int position = from; position < to; ) {
            load(position, 1);
            if (window.get(at(position)) != 0) return position;
            int count = Math.min(Math.min(to - position, window.limit() - at(position)), ZEROS.limit());
            int other = window.slice(at(position), count).mismatch(ZEROS.slice(0, count));
            if (other >= 0) return position + other;
            position += count;
        }
        return to;
    }

    /// Makes [position, position + count) part of the window.
    private void load(int position, int count) throws IOException {
        if (position >= windowAt && position + count <= windowAt + window.limit()) return;
        if (window.capacity() < count) window = ByteBuffer.allocateDirect(count);
        int wanted = Math.min(window.capacity(), end - position);
        window.clear().limit(wanted);
        int read = file.read(window, position);
        window.flip();
        windowAt = position;
        if (read < count) throw new IOException("unexpected end of " + file.path() + " at " + (position + read));
    }
}
