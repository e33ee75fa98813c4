package io.chronik.queues.partition.delay;

import io.chronik.base.Cap;
import io.chronik.queues.partition.stored.StoredSchedule;
import java.util.ArrayList;
import java.util.List;

/// A few ranges of offsets that together contain the delayed records of a schedule. They tell a new leader which
/// parts of the log to read, and let the start offset advance. Old regions are merged as new ones are added.
final class Regions {
    private static final Cap MAX_REGIONS = Cap.of("queues.delay-regions", 32, 2);

    private final List<Region> regions = new ArrayList<>();

    static final class Region {
        long firstOffset;
        long lastOffset;

        /// The number of the region's records in the heap.
        long indexed;

        /// The offsets from here to `lastOffset` have yet to be read again after a load.
        long restoreOffset = Long.MAX_VALUE;

        /// The number of the region's records among those offsets, as far as is known.
        long unrestored;

        long earliestDueMs;

        Region(long firstOffset, long lastOffset, long earliestDueMs) {
            this.firstOffset = firstOffset;
            this.lastOffset = lastOffset;
            this.earliestDueMs = earliestDueMs;
        }

        boolean isRestored() {
            return restoreOffset > lastOffset;
        }

        void restoredUpTo(long offset) {
            if (isRestored()) return;
            restoreOffset = offset > lastOffset ? Long.MAX_VALUE : Math.max(restoreOffset, offset);
            if (isRestored()) unrestored = 0;
        }
    }

    void load(StoredSchedule.Region stored) {
        Region region = new Region(stored.firstOffset(), stored.lastOffset(), stored.earliestDueMs());
        region.restoreOffset = stored.firstOffset();
        region.unrestored = stored.count();
        regions.add(region);
    }

    /// `offset` lies above all regions.
    void add(long offset, long dueMs) {
        if (!extendsLast(offset)) regions.add(new Region(offset, offset, dueMs));
        Region last = regions.getLast();
        last.lastOffset = offset;
        last.earliestDueMs = Math.min(last.earliestDueMs, dueMs);
        last.indexed++;
        if (MAX_REGIONS.isReachedBy(regions.size() - 1L)) mergeNarrowestPair();
    }

    /// The record at `offset` has left the heap.
    void remove(long offset) {
        int index = regions.size() - 1;
        while (regions.get(index).firstOffset > offset) index--;
        Region region = regions.get(index);
        region.indexed--;
        if (region.indexed == 0 && region.isRestored()) regions.remove(index);
        else if (offset == region.firstOffset) region.firstOffset++;
    }

    /// Returns how many records are known to be lost that were not restored yet.
    long skipBelow(long offset) {
        long lost = 0;
        for (Region region : regions) {
            if (region.lastOffset < offset) lost += region.unrestored;
            region.restoredUpTo(offset);
            region.firstOffset = Math.max(region.firstOffset, offset);
        }
        dropEmpty();
        return lost;
    }

    void dropEmpty() {
        regions.removeIf(region -> region.indexed == 0 && region.isRestored());
    }

    /// The regions in ascending order.
    List<Region> all() {
        return regions;
    }

    private boolean extendsLast(long offset) {
        if (regions.isEmpty() || !regions.getLast().isRestored()) return false;
        long span = offset - regions.getFirst().firstOffset;
        return offset - regions.getLast().firstOffset < span / (4L * MAX_REGIONS.value());
    }

    private void mergeNarrowestPair() {
        int best = -1;
        long bestSpan = Long.MAX_VALUE;
        for (int i = 0; i + 1 < regions.size(); i++) {
            long span = regions.get(i + 1).lastOffset - regions.get(i).firstOffset;
            if (span < bestSpan
                    && regions.get(i).isRestored()
                    && regions.get(i + 1).isRestored()) {
                best = i;
                bestSpan = span;
            }
        }
        if (best < 0) return;
        Region lower = regions.get(best);
        Region upper = regions.remove(best + 1);
        lower.lastOffset = upper.lastOffset;
        lower.indexed += upper.indexed;
        lower.earliestDueMs = Math.min(lower.earliestDueMs, upper.earliestDueMs);
        if (MAX_REGIONS.isReachedBy(regions.size() - 1L)) mergeNarrowestPair();
    }
}
