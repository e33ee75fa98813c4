package io.chronik.log.read;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogView.TimestampAndOffset;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.SegmentIndex;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds a record by timestamp below a limit offset, for ListOffsets. Only batches that can contain the record are
/// decompressed.
final class TimeLookup {
    private final LogState state;
    private final long limitOffset;
    private final List<Segment> segments;

    TimeLookup(LogState state, long limitOffset) {
        this.state = state;
        this.limitOffset = limitOffset;
        this.segments = state.segments();
    }

    /// The first record, in offset order, whose timestamp is at or after `timestampMs`.
    Optional<TimestampAndOffset> firstAtOrAfter(long timestampMs) throws IOException {
        for (int i = state.indexOf(state.startOffset()); i < segments.size(); i++) {
            if (segments.get(i).baseOffset() >= limitOffset) break;
            Optional<TimestampAndOffset> found =
                    state.maxTimestamp(i) < timestampMs ? Optional.empty() : scan(i, timestampMs);
            requireTimes(i, found.map(TimestampAndOffset::offset).orElse(limitOffset));
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private Optional<TimestampAndOffset> scan(int i, long timestampMs) throws IOException {
        SegmentIndex index = state.files().indexes().of(segments.get(i));
        long fromOffset = Math.max(index.times().floorOffset(timestampMs), state.startOffset());
        try (BatchCursor cursor = state.cursor(i)) {
            cursor.seek(fromOffset);
            cursor.expect(0);
            while (nextBatch(cursor, fromOffset)) {
                if (BatchHeader.maxTimestamp(cursor.header(), 0) < timestampMs) continue;
                var found = BatchTimes.firstAtOrAfter(cursor.batch(), 0, timestampMs, state.startOffset(), limitOffset);
                if (found.isPresent()) return found;
            }
        }
        return Optional.empty();
    }

    /// The first record that has the largest timestamp (KIP-734).
    Optional<TimestampAndOffset> maxTimestamp() throws IOException {
        Optional<TimestampAndOffset> found = maxTimestamp(true);
        // A segment's largest timestamp can be that of a batch which compaction has emptied.
        boolean hasTimes = IntStream.range(0, segments.size()).anyMatch(i -> state.maxTimestamp(i) >= 0);
        return found.isEmpty() && hasTimes ? maxTimestamp(false) : found;
    }

    private Optional<TimestampAndOffset> maxTimestamp(boolean trustsSegments) throws IOException {
        long best = Long.MIN_VALUE;
        int bestSegment = -1;
        for (int i = state.indexOf(state.startOffset()); i < segments.size(); i++) {
            if (segments.get(i).baseOffset() >= limitOffset) break;
            requireTimes(i, limitOffset);
            long candidate = trustsSegments && isWhole(i) ? state.maxTimestamp(i) : maxOfPart(i);
            if (candidate > best) {
                best = candidate;
                bestSegment = i;
            }
        }
        return best < 0 ? Optional.empty() : scan(bestSegment, best);
    }

    private boolean isWhole(int i) {
        return segments.get(i).baseOffset() >= state.startOffset() && state.nextOffset(i) <= limitOffset;
    }

    private long maxOfPart(int i) throws IOException {
        long max = Long.MIN_VALUE;
        try (BatchCursor cursor = state.cursor(i)) {
            cursor.seek(state.startOffset());
            while (nextBatch(cursor, state.startOffset())) {
                if (BatchHeader.recordCount(cursor.header(), 0) == 0) continue;
                max = Math.max(
                        max,
                        cursor.baseOffset() >= state.startOffset()
                                ? BatchHeader.maxTimestamp(cursor.header(), 0)
                                : BatchTimes.maxTimestamp(cursor.batch(), 0, state.startOffset()));
            }
        }
        return max;
    }

    /// Fails at damaged records, because the wanted one may be among them.
    private boolean nextBatch(BatchCursor cursor, long fromOffset) throws IOException {
        while (cursor.nextFrom(fromOffset) && cursor.baseOffset() < limitOffset) {
            DamagedRange hole = cursor.hole();
            if (hole == null) return true;
            if (hole.fromOffset() < hole.toOffset())
                throw state.files().damage().failure(hole);
        }
        return false;
    }

    /// A segment's largest timestamp and its time index know nothing of its unseen batches below `endOffset`.
    private void requireTimes(int i, long endOffset) {
        for (DamagedRange range : state.files().damage().of(segments.get(i))) {
            long fromOffset = Math.max(range.fromOffset(), state.startOffset());
            if (range.unseen() && fromOffset < Math.min(endOffset, range.toOffset()))
                throw state.files().damage().failure(range);
        }
    }
}
