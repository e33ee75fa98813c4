package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.epoch.LeaderEpochHistory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/// Iterates over the headers of the intact batches of a log, to rebuild producer state and leader epochs.
public record HeaderReplay(List<Segment> segments, LogFiles files) {
    public interface Sink {
        void onBatch(ByteBuffer buffer, int at);
    }

    /// The base offset of the first segment. Empty if there are no segments.
    public OptionalLong firstOffset() {
        return segments.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(segments.getFirst().baseOffset());
    }

    /// Visits, in order, every batch that contains an offset at or above `fromOffset`.
    public void run(long fromOffset, Sink sink) throws IOException {
        for (Segment segment : segments) {
            if (segment.nextOffset() > fromOffset) run(segment, fromOffset, sink);
        }
    }

    private void run(Segment segment, long fromOffset, Sink sink) throws IOException {
        try (BatchCursor cursor = files.cursor(segment, LeaderEpochHistory.EMPTY)) {
            cursor.seek(fromOffset);
            while (cursor.nextToReplay(fromOffset)) sink.onBatch(cursor.header(), 0);
        }
    }

    /// Whether the batch that started at `offset`, and existed when the log ended at `endOffset`, has since been
    /// removed together with the rest of its transaction.
    public boolean hasLost(long offset, long endOffset) throws IOException {
        if (segments.isEmpty()) return false;
        long firstOffset = segments.getFirst().baseOffset();
        if (offset < firstOffset) return endOffset < firstOffset;
        for (Segment segment : segments) {
            if (segment.nextOffset() <= offset) continue;
            try (BatchCursor cursor = files.cursor(segment, LeaderEpochHistory.EMPTY)) {
                cursor.seek(offset);
                return !cursor.nextFrom(offset)
                        || (cursor.hole() == null && (cursor.baseOffset() != offset || isEmptied(cursor.header())));
            }
        }
        return true;
    }

    /// Compaction empties only the batches of transactions that have ended.
    private static boolean isEmptied(ByteBuffer header) {
        return BatchHeader.recordCount(header, 0) == 0 && !GapBatch.isAt(header, 0);
    }
}
