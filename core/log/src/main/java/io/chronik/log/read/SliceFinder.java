package io.chronik.log.read;

import io.chronik.log.file.RecentBatches;
import io.chronik.log.file.Tail;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.SegmentIndex;
import io.chronik.log.segment.SegmentReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the slice of one segment for a read. Batch boundaries come from [RecentBatches] where possible, so that a
/// read at the end of the log needs no disk access, and otherwise from the index and the headers that follow.
/// Batches that come from the file are verified on every read.
final class SliceFinder {
    /// [RecentBatches] can cover a whole segment of large batches, of which only the end was written lately.
    private static final int NEWEST_BYTES = 8 << 20;

    private final LogState state;
    private final Segment segment;
    private final int index;
    private final int end;

    SliceFinder(LogState state, int index) {
        this.state = state;
        this.segment = state.segments().get(index);
        this.index = index;
        this.end = state.endPosition(index);
    }

    /// Empty if the segment has nothing at or above `fromOffset`. Batches that it verifies are also appended to `copy`,
    /// which has room for exactly `maxBytes`.
    Optional<LogSlice> find(
            long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne, @Nullable ByteBuffer copy)
            throws IOException {
        if (state.nextOffset(index) <= fromOffset) return Optional.empty();
        long recent = recent(fromOffset);
        if (isOnlyFromMemory(fromOffset, recent)) return locate(fromOffset, limitOffset, maxBytes, atLeastOne);
        try (BatchCursor cursor = state.cursorNear(index, fromOffset, maxBytes)) {
            if (copy != null) cursor.copyInto(copy);
            if (recent < 0) cursor.seek(fromOffset);
            else cursor.startAt(RecentBatches.positionOf(recent), segment.baseOffset() + (recent >>> 32));
            cursor.expect(maxBytes);
            if (!cursor.nextFrom(fromOffset)) return Optional.empty();
            DamagedRange hole = cursor.hole();
            if (hole != null) throw state.files().damage().failure(hole);
            boolean fits = atLeastOne || cursor.nextPosition() - cursor.position() <= maxBytes;
            return Optional.of(
                    fits && cursor.nextOffset() <= limitOffset
                            ? verified(cursor, limitOffset, maxBytes, copy)
                            : new FileSlice.Empty(fromOffset));
        }
    }

    private boolean isOnlyFromMemory(long offset, long recent) {
        Tail tail = segment.file().tail();
        SegmentIndex growing = segment.index();
        if (tail == null
                || growing == null
                || !state.files().damage().of(segment).isEmpty()) return false;
        return tail.hasAppended(
                recent >= 0
                        ? RecentBatches.positionOf(recent)
                        : growing.offsets().floorPosition(offset));
    }

    /// The batch at `cursor`, and the intact ones that directly follow it.
    private LogSlice verified(BatchCursor cursor, long limitOffset, int maxBytes, @Nullable ByteBuffer copy)
            throws IOException {
        long baseOffset = cursor.baseOffset();
        int start = cursor.position();
        int sizeBytes;
        long endOffset;
        do {
            endOffset = cursor.nextOffset();
            sizeBytes = cursor.nextPosition() - start;
            if (copy != null && sizeBytes <= maxBytes) copy.position(copy.limit() - maxBytes + sizeBytes);
        } while (cursor.nextOffset() < limitOffset
                && cursor.peekSizeBytes() <= maxBytes - sizeBytes
                && cursor.next()
                && cursor.hole() == null
                && cursor.nextOffset() <= limitOffset);
        return new FileSlice(state, segment, segment.file().acquire(), baseOffset, endOffset, start, sizeBytes)
                .withTail();
    }

    /// Like [#find], but it trusts the headers, and does not read the batches.
    Optional<LogSlice> locate(long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne) throws IOException {
        if (state.nextOffset(index) <= fromOffset) return Optional.empty();
        boolean keepOpen = false;
        SegmentReader reader = new SegmentReader(segment, end);
        try {
            long recent = recent(fromOffset);
            int start = position(reader, fromOffset, recent);
            if (start >= end) return Optional.empty();
            int limit =
                    limitOffset >= state.nextOffset(index) ? end : position(reader, limitOffset, recent(limitOffset));
            int sliceEnd = sliceEnd(reader, fromOffset, start, limit, maxBytes, atLeastOne);
            if (sliceEnd <= start) return Optional.of(new FileSlice.Empty(fromOffset));
            long baseOffset = recent >= 0 ? segment.baseOffset() + (recent >>> 32) : reader.baseOffsetAt(start);
            keepOpen = true;
            return Optional.of(new FileSlice(
                            state,
                            segment,
                            reader.detachFile(),
                            baseOffset,
                            LogSlice.UNKNOWN_END,
                            start,
                            sliceEnd - start)
                    .withTail());
        } finally {
            if (!keepOpen) reader.close();
        }
    }

    /// Call it for the last segment. Without a tail, the newest batches are taken to be in the page cache.
    boolean isInMemory(long offset) {
        if (offset < segment.baseOffset()) return false;
        long recent = recent(offset);
        Tail tail = segment.file().tail();
        boolean isNewest = recent >= 0 && end - RecentBatches.positionOf(recent) <= NEWEST_BYTES;
        if (tail == null) return isNewest;
        if (recent >= 0) return tail.isInMemory(RecentBatches.positionOf(recent)) || (isNewest && !tail.isExtended());
        SegmentIndex growing = segment.index();
        return growing != null && tail.isInMemory(growing.offsets().floorPosition(offset));
    }

    boolean isCached(long offset, long bytes) {
        SegmentIndex loaded = state.files().indexes().inMemory(segment).orElse(null);
        if (loaded == null || offset < segment.baseOffset() || offset >= state.nextOffset(index)) return false;
        long from = loaded.offsets().floorPosition(offset);
        return state.files().disk().isCached(segment.file().path(), from, Math.min(end, from + bytes));
    }

    /// Position of the first batch that ends at or above `offset`.
    int position(long offset) throws IOException {
        long recent = recent(offset);
        if (recent >= 0) return RecentBatches.positionOf(recent);
        try (BatchCursor cursor = state.cursorNear(index, offset, 0)) {
            cursor.seek(offset);
            cursor.expect(0);
            return cursor.nextFrom(offset) ? cursor.position() : end;
        }
    }

    /// Like [#position(long)], with an open reader. `recent` is from [#recent].
    private int position(SegmentReader reader, long offset, long recent) throws IOException {
        if (recent >= 0) return RecentBatches.positionOf(recent);
        return reader.find(offset, state.files().indexes().floorPosition(segment, offset));
    }

    private long recent(long offset) {
        if (!state.isLast(index) || offset >= state.endOffset()) return -1;
        return RecentBatches.find(segment.file().recent(), offset - segment.baseOffset());
    }

    private int sliceEnd(SegmentReader reader, long offset, int start, int limit, int maxBytes, boolean atLeastOne)
            throws IOException {
        if (limit - start <= maxBytes) return limit;
        int wanted = start + maxBytes;
        int sliceEnd = reader.lastBoundary(Math.max(start, floor(wanted, offset, maxBytes)), wanted);
        if (sliceEnd > start || !atLeastOne) return sliceEnd;
        return start + reader.sizeAt(start);
    }

    /// `position` is `bytes` after the batch with `offset`.
    private int floor(int position, long offset, int bytes) throws IOException {
        int recent =
                state.isLast(index) ? RecentBatches.floorPosition(segment.file().recent(), position) : -1;
        return recent >= 0
                ? recent
                : state.files().indexes().near(segment, offset, bytes).offsets().floorOfPosition(position);
    }
}
