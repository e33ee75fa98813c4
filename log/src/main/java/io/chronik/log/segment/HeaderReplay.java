package io.chronik.log.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/// Iterates over the batch headers of a log, to rebuild producer state and leader epochs.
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
            if (segment.nextOffset() > fromOffset && !segment.isEmpty()) run(segment, fromOffset, sink);
        }
    }

    private void run(Segment segment, long fromOffset, Sink sink) throws IOException {
        int end = segment.sizeBytes();
        try (SegmentReader reader = reader(segment)) {
            int position = reader.find(fromOffset, floor(segment, fromOffset));
            while (position < end) {
                int next = reader.behindDamage(position + reader.sizeAt(position));
                sink.onBatch(reader.window(), reader.at(position));
                position = next;
            }
        }
    }

    private SegmentReader reader(Segment segment) throws IOException {
        return new SegmentReader(segment, segment.sizeBytes(), files.damage().ranges());
    }

    private int floor(Segment segment, long offset) throws IOException {
        return offset <= segment.baseOffset()
                ? 0
                : files.indexes().of(segment).offsets().floorPosition(offset);
    }

    /// Whether the batch that started at `offset`, and existed when the log ended at `endOffset`, has since been
    /// removed together with the rest of its transaction.
    public boolean hasLost(long offset, long endOffset) throws IOException {
        if (segments.isEmpty() || !files.damage().ranges().isEmpty()) return false;
        long firstOffset = segments.getFirst().baseOffset();
        if (offset < firstOffset) return endOffset < firstOffset;
        for (Segment segment : segments) {
            if (segment.nextOffset() <= offset || segment.isEmpty()) continue;
            try (SegmentReader reader = reader(segment)) {
                int position = reader.find(offset, floor(segment, offset));
                return position == segment.sizeBytes() || reader.baseOffsetAt(position) != offset;
            }
        }
        return true;
    }
}
