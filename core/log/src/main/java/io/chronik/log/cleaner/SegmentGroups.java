package io.chronik.log.cleaner;

import io.chronik.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;

/// Decides which adjacent segments a compaction merges. A segment is merged with its successors only once they are as
/// large together, so it is not written again for each small one.
final class SegmentGroups {
    /// Writing this much costs less than keeping another file.
    private static final int SMALL_BYTES = 64 << 10;

    private SegmentGroups() {}

    /// Divides `sources` into groups, of which those with several segments have at most `maxBytes`.
    static List<List<Segment>> of(List<Segment> sources, long maxBytes) {
        List<List<Segment>> groups = new ArrayList<>();
        for (int first = 0; first < sources.size(); first += groups.getLast().size())
            groups.add(firstGroup(sources.subList(first, sources.size()), maxBytes));
        return groups;
    }

    private static List<Segment> firstGroup(List<Segment> sources, long maxBytes) {
        Segment first = sources.getFirst();
        long bytes = first.sizeBytes();
        int count = 1;
        for (; count < sources.size(); count++) {
            Segment next = sources.get(count);
            if (bytes + next.sizeBytes() > maxBytes || next.nextOffset() - first.baseOffset() > Integer.MAX_VALUE)
                break;
            bytes += next.sizeBytes();
        }
        return sources.subList(0, first.sizeBytes() <= Math.max(SMALL_BYTES, bytes / 2) ? count : 1);
    }
}
