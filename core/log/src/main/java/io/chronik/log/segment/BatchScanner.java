package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// Looks for valid batches in a segment file. All positions are file positions. Not thread-safe.
public final class BatchScanner implements AutoCloseable {
    /// A shorter run of zeros is no evidence of a lost write.
    private static final int MIN_ZEROS = 8;

    private static final ByteBuffer ZEROS = ByteBuffer.allocate(4096);

    /// How far [#endByChecksum] looks.
    private static final int MAX_SUMMED_BYTES = 16 << 20;

    private final FileWindow window;
    private final int end;
    private final byte[] headerBytes = new byte[EndMarker.MAX_BYTES];
    private final ByteBuffer header = ByteBuffer.wrap(headerBytes);
    private final CRC32C crc = new CRC32C();
    private @Nullable ByteBuffer copies;

    /// The position of `header` if it is plausible, or -1. A verified read asks for each header twice, and for these
    /// fields many times.
    private int plausibleAt = -1;

    private int sizeBytes;
    private long baseOffset;
    private long nextOffset;

    public BatchScanner(FileWindow.Source file, int end) {
        this.window = new FileWindow(file, end);
        this.end = end;
    }

    public int end() {
        return end;
    }

    void readAheadTo(long position) {
        window.readAheadTo(position);
    }

    /// See [BatchCursor#copyInto].
    void copyInto(ByteBuffer target) {
        copies = target;
    }

    /// Whether the disk has failed to read something at or after `position`.
    public boolean isUnreadableFrom(int position) {
        return window.isUnreadable(position, end);
    }

    /// Whether there is a plausible header at `position` whose batch ends within the file.
    public boolean headerAt(int position) throws IOException {
        if (position == plausibleAt) return true;
        if (end - position < BatchHeader.SIZE) return false;
        loadHeader(position, BatchHeader.SIZE);
        if (!BatchHeader.isPlausible(header, 0) || BatchHeader.sizeBytes(header, 0) > end - position) return false;
        if (EndMarker.isAt(header, 0)) loadHeader(position, sizeBytes());
        if (baseOffset >= nextOffset) return false;
        plausibleAt = position;
        return true;
    }

    private void loadHeader(int position, int count) throws IOException {
        plausibleAt = -1;
        window.bytes().get(window.load(position, count), headerBytes, 0, count);
        sizeBytes = (int) BatchHeader.sizeBytes(header, 0);
        baseOffset = BatchHeader.baseOffset(header, 0);
        nextOffset = BatchHeader.lastOffset(header, 0) + 1;
    }

    /// Whether there is a complete batch with a valid CRC at `position`.
    public boolean batchAt(int position) throws IOException {
        if (!headerAt(position)) return false;
        crc.reset();
        ByteBuffer copy = copies != null && sizeBytes() <= copies.remaining() ? copies : null;
        if (copy != null) copy.put(copy.position(), header, 0, BatchHeader.ATTRIBUTES_AT);
        for (int at = position + BatchHeader.ATTRIBUTES_AT, to = position + sizeBytes(); at < to; ) {
            ByteBuffer piece = window.piece(at, to);
            if (copy != null) copy.put(copy.position() + at - position, piece, 0, piece.remaining());
            at += piece.remaining();
            crc.update(piece);
        }
        return (int) crc.getValue() == header.getInt(BatchHeader.CRC_AT)
                && !window.isUnreadable(position, position + sizeBytes());
    }

    /// The header that was checked last, at index 0. A transaction marker is there completely.
    public ByteBuffer header() {
        return header;
    }

    public int sizeBytes() {
        return sizeBytes;
    }

    public long baseOffset() {
        return baseOffset;
    }

    public long nextOffset() {
        return nextOffset;
    }

    public int leaderEpoch() {
        return BatchHeader.leaderEpoch(header, 0);
    }

    /// The bytes [from, to), which are valid until the next call.
    ByteBuffer bytes(int from, int to) throws IOException {
        ByteBuffer first = window.piece(from, to);
        if (first.remaining() == to - from) return first;
        ByteBuffer all = ByteBuffer.allocate(to - from).put(first);
        while (all.hasRemaining()) all.put(window.piece(from + all.position(), to));
        return all.flip();
    }

    /// The first position in [from, to) with a valid batch whose base offset is at least `minBaseOffset`, or -1.
    public int findBatch(int from, int to, long minBaseOffset) throws IOException {
        for (int position = from; position <= to - BatchHeader.SIZE; position++) {
            // Skip zeros quickly: no header is all zeros, and a preallocated file can have megabytes of them.
            position = Math.max(position, zerosEnd(position, to) - BatchHeader.SIZE);
            if (headerAt(position)
                    && baseOffset() >= minBaseOffset
                    && baseOffset() - minBaseOffset <= Integer.MAX_VALUE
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
            int sectorEnd = Math.min(to, (sector / Disk.SECTOR_BYTES + 1) * Disk.SECTOR_BYTES);
            if (sectorEnd - sector >= MIN_ZEROS && zerosEnd(sector, sectorEnd) == sectorEnd) return true;
            sector = sectorEnd;
        }
        return false;
    }

    /// Whether the file ends inside the batch that begins at `position`.
    public boolean isCutShort(int position) throws IOException {
        if (end - position < BatchHeader.SIZE) return true;
        loadHeader(position, BatchHeader.SIZE);
        return BatchHeader.isPlausible(header, 0) && BatchHeader.sizeBytes(header, 0) > end - position;
    }

    /// Where the header at `position` says that its batch ends, which may be beyond the file. -1 unless it is plausible
    /// and has `expectedOffset`.
    public long claimedEnd(int position, long expectedOffset) throws IOException {
        if (end - position < BatchHeader.SIZE) return -1;
        loadHeader(position, BatchHeader.SIZE);
        boolean isExpected = BatchHeader.isPlausible(header, 0) && baseOffset == expectedOffset;
        return isExpected ? position + BatchHeader.sizeBytes(header, 0) : -1;
    }

    /// The end of the invalid batch at `position` if its checksum fits some length, so that only the fields before the
    /// checksum are corrupt. Otherwise -1. It reads byte by byte.
    public int endByChecksum(int position, long expectedOffset) throws IOException {
        if (end - position < BatchHeader.SIZE) return -1;
        loadHeader(position, BatchHeader.SIZE);
        if (header.get(BatchHeader.MAGIC_AT) != RecordBatch.MAGIC_VALUE_V2 && baseOffset != expectedOffset) return -1;
        int wanted = header.getInt(BatchHeader.CRC_AT);
        int to = position + Math.min(end - position, MAX_SUMMED_BYTES);
        CRC32C sum = new CRC32C();
        for (int at = position + BatchHeader.ATTRIBUTES_AT; at < to; ) {
            ByteBuffer piece = window.piece(at, to);
            boolean fits = false;
            for (; !fits && piece.hasRemaining(); at++) {
                sum.update(piece.get());
                fits = (int) sum.getValue() == wanted;
            }
            if (fits && at - position >= BatchHeader.SIZE && mayEndBatch(at)) return at;
        }
        return -1;
    }

    /// One length in four billion fits a checksum by chance, but then something other than a header follows.
    private boolean mayEndBatch(int position) throws IOException {
        int to = Math.min(end, position + BatchHeader.SIZE);
        return headerAt(position) || zerosEnd(position, to) == to;
    }

    /// The position of the first nonzero byte in [from, to), or `to` if there is none.
    public int zerosEnd(int from, int to) throws IOException {
        for (int position = from; position < to; ) {
            if (window.bytes().get(window.load(position, 1)) != 0) return position;
            ByteBuffer piece = window.piece(position, position + Math.min(to - position, ZEROS.limit()));
            int other = piece.mismatch(ZEROS.slice(0, piece.limit()));
            if (other >= 0) return position + other;
            position += piece.limit();
        }
        return to;
    }

    @Override
    public void close() {
        window.close();
    }
}
