package io.chronik.log;

import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Keeps the files of one log open while they have unsynced data, because closing one could hide a write error from
/// the coming fsync. Owned by the log's lane.
final class UnsyncedFiles {
    /// Sorted by base offset. Each file is acquired once.
    private List<Segment> segments = List.of();

    /// Call before writing to `segment`, the active segment.
    void add(Segment segment) throws IOException {
        if (!segments.isEmpty() && segments.getLast() == segment) return;
        segment.file().acquire();
        List<Segment> more = new ArrayList<>(segments);
        more.add(segment);
        segments = List.copyOf(more);
    }

    /// Everything below `endOffset` is durable.
    void onSynced(long endOffset) {
        release(segment -> segment.nextOffset() <= endOffset);
    }

    /// Releases the segments that are not in `remaining`.
    void keepOnly(List<Segment> remaining) {
        release(segment -> !remaining.contains(segment));
    }

    void releaseAll() {
        release(_ -> true);
    }

    private void release(Predicate<Segment> done) {
        if (segments.isEmpty()) return;
        List<Segment> kept = new ArrayList<>(segments.size());
        for (Segment segment : segments) {
            if (done.test(segment)) segment.file().release();
            else kept.add(segment);
        }
        segments = List.copyOf(kept);
    }
}
