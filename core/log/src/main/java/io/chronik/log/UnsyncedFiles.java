package io.chronik.log;

import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Keeps the files of one log open while they have unsynced data, because closing one could hide a write error from
/// the coming fsync. Owned by the log's lane.
final class UnsyncedFiles {
    /// Sorted by base offset. Each file is acquired once.
    private final List<Segment> segments = new ArrayList<>(1);

    /// Call before writing to `segment`, the active segment.
    void add(Segment segment) throws IOException {
        if (!segments.isEmpty() && segments.getLast() == segment) return;
        segment.file().acquire();
        segments.addLast(segment);
    }

    /// Everything below `endOffset` is durable.
    void onSynced(long endOffset) {
        while (!segments.isEmpty() && segments.getFirst().nextOffset() <= endOffset) {
            segments.removeFirst().file().release();
        }
    }

    /// Releases the segments that are not in `remaining`.
    void keepOnly(List<Segment> remaining) {
        for (int i = segments.size() - 1; i >= 0; i--) {
            if (!remaining.contains(segments.get(i))) segments.remove(i).file().release();
        }
    }

    void releaseAll() {
        keepOnly(List.of());
    }
}
