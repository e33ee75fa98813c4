package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.epoch.LeaderEpochHistory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Walks through a segment, from one verified batch or damaged range to the next, and reports the damage that it
/// finds. Whatever uses the content of a segment file reads it this way. An instance serves one read, on any thread.
///
/// It throws `NoSuchFileException` at damage in a segment that the log has replaced or truncated meanwhile.
public final class BatchCursor implements AutoCloseable {
    /// What is known about a segment without reading it. `index` is null while it is being rebuilt, and `epochs`
    /// may be empty.
    public record Expected(
            Segment segment,
            int sizeBytes,
            long endOffset,
            @Nullable SegmentIndex index,
            LeaderEpochHistory epochs) {
        /// Call it for a sealed segment, or on the log's lane.
        public static Expected of(Segment segment, @Nullable SegmentIndex index, LeaderEpochHistory epochs) {
            return new Expected(segment, segment.sizeBytes(), segment.nextOffset(), index, epochs);
        }
    }

    private final Segment segment;
    private final long endOffset;
    private final OffsetIndex index;
    private final DamagedRanges damage;
    private final BatchScanner scanner;
    private final BatchVerifier verifier;
    private boolean acquired;
    private List<DamagedRange> known;
    private int position;
    private int nextPosition;
    private long nextOffset;

    /// Whether [#seek] has already verified the next batch.
    private boolean verified;

    private @Nullable DamagedRange hole;

    public BatchCursor(Expected expected, DamagedRanges damage, FileWindow.Source file) {
        this.segment = expected.segment;
        this.endOffset = expected.endOffset;
        this.index = expected.index == null ? new OffsetIndex(segment.baseOffset()) : expected.index.offsets();
        this.damage = damage;
        this.known = damage.of(segment);
        this.scanner = new BatchScanner(file, expected.sizeBytes);
        this.verifier = new BatchVerifier(scanner, index, expected.index != null, expected.epochs, endOffset);
        this.nextOffset = segment.baseOffset();
    }

    /// Reads through the segment's shared descriptor.
    public static BatchCursor open(Expected expected, DamagedRanges damage) throws IOException {
        try {
            BatchCursor cursor =
                    new BatchCursor(expected, damage, expected.segment.file().acquire()::read);
            cursor.acquired = true;
            return cursor;
        } catch (NoSuchFileException missing) {
            if (expected.segment.isOutdated()) throw missing;
            return new BatchCursor(expected, damage, FileWindow.Source.MISSING);
        }
    }

    /// Reads the ranges that are known to be damaged again, instead of stepping over them.
    public void retryDamaged() {
        known = List.of();
    }

    /// The log is compacted, so that without an index, a gap is no sign of a corrupt base offset.
    void expectGaps() {
        verifier.expectGaps();
    }

    /// Call it before the cursor moves. Whenever the cursor is at a batch that fits into `target`, the bytes that it
    /// verified are at the target's position. The caller keeps them by advancing that position.
    public void copyInto(ByteBuffer target) {
        scanner.copyInto(target);
    }

    /// Starts at a batch whose position and base offset are known.
    public void startAt(int batchPosition, long baseOffset) {
        nextPosition = batchPosition;
        nextOffset = baseOffset;
    }

    /// Starts at an indexed batch that is intact and not above `offset`, or else at the first.
    public void seek(long offset) throws IOException {
        if (offset <= segment.baseOffset()) return;
        scanner.readAheadTo(0);
        int entry = Math.min(index.entryFrom(index.floorPosition(offset) + 1), index.count() - 1);
        for (int step = 1; entry >= 0 && !verified; entry -= step, step *= 2) {
            int at = index.positionOf(entry);
            verified = at < limitFrom(at)
                    && scanner.headerAt(at)
                    && scanner.baseOffset() <= offset
                    && verifier.isIntact(at, segment.baseOffset(), limitFrom(at));
            if (verified) startAt(at, scanner.baseOffset());
        }
        scanner.readAheadTo(Long.MAX_VALUE);
    }

    /// Advises that only about `bytes` more will be read.
    public void expect(int bytes) {
        scanner.readAheadTo((long) nextPosition + bytes);
    }

    /// Moves to the next batch or damaged range. Returns false at the end of the segment.
    public boolean next() throws IOException {
        if (nextPosition >= scanner.end() && nextOffset >= endOffset) return false;
        position = nextPosition;
        int limit = limitFrom(position);
        if (verified || (position < limit && verifier.isIntact(position, nextOffset, limit))) {
            verified = false;
            hole = null;
            startAt(position + scanner.sizeBytes(), scanner.nextOffset());
        } else {
            DamagedRange found = damageUpTo(limit);
            damage.report(found, segment);
            if (segment.isOutdated())
                throw new NoSuchFileException(segment.file().path().toString());
            hole = found;
            startAt(found.toPosition(), found.toOffset());
        }
        return true;
    }

    /// Moves on to the next batch or damaged range that ends above `offset`.
    public boolean nextFrom(long offset) throws IOException {
        while (next()) if (nextOffset > offset) return true;
        return false;
    }

    /// Like [#nextFrom], for a caller that derives state from the batches and so misses those that are damaged.
    boolean nextToReplay(long offset) throws IOException {
        while (nextFrom(offset)) {
            if (hole == null) return true;
            damage.report(hole.withUnseen(true), segment);
        }
        return false;
    }

    /// The start of the first known damage that ends after `from`, or the end of the segment.
    private int limitFrom(int from) {
        for (int i = 0; i < known.size(); i++) {
            if (known.get(i).toPosition() > from) return Math.min(known.get(i).fromPosition(), scanner.end());
        }
        return scanner.end();
    }

    private DamagedRange damageUpTo(int limit) throws IOException {
        int to = position < limit ? verifier.nextIntact(position, nextOffset, limit) : position;
        if (to < limit) return corrupt(to, scanner.baseOffset());
        for (DamagedRange range : known) {
            boolean isNext = range.fromPosition() <= to && range.toPosition() > to;
            if (isNext) return range.union(corrupt(to, nextOffset));
        }
        return corrupt(to, Math.max(nextOffset, endOffset));
    }

    private DamagedRange corrupt(int toPosition, long toOffset) {
        return new DamagedRange(segment.baseOffset(), position, toPosition, nextOffset, toOffset).withUnseen(false);
    }

    /// The size that the next batch claims, unverified, or 0. It overwrites [#header()].
    public int peekSizeBytes() throws IOException {
        return scanner.headerAt(nextPosition) ? scanner.sizeBytes() : 0;
    }

    /// Null if the cursor is at a batch.
    public @Nullable DamagedRange hole() {
        return hole;
    }

    public int position() {
        return position;
    }

    public int nextPosition() {
        return nextPosition;
    }

    public long baseOffset() {
        return hole == null ? scanner.baseOffset() : hole.fromOffset();
    }

    public long nextOffset() {
        return nextOffset;
    }

    /// See [BatchScanner#header()].
    public ByteBuffer header() {
        return scanner.header();
    }

    /// The whole batch, until the cursor moves. Parts of it may be read a second time, so it is checked again.
    public ByteBuffer batch() throws IOException {
        ByteBuffer batch = scanner.bytes(position, nextPosition);
        if (!batch.slice(0, BatchHeader.SIZE).equals(header().slice(0, BatchHeader.SIZE))
                || !BatchHeader.hasValidCrc(batch, 0)) {
            throw new IOException(segment.file().path() + " changed during a read at position " + position);
        }
        return batch;
    }

    @Override
    public void close() {
        scanner.close();
        if (acquired) segment.file().release();
    }
}
