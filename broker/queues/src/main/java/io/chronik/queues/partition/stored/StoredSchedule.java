package io.chronik.queues.partition.stored;

import java.util.List;

/// Describes any number of delayed records in bounded space. A record is unfinished, whatever Kafka's ranges say, if
/// it lies in a region, the rule applies to it, and its due time and offset come after the cursor.
///
/// @param open whether every record since the first region was read under this rule, so that more may be added
/// @param regions ascending and disjoint
public record StoredSchedule(DelayRule rule, boolean open, long cursorDueMs, long cursorOffset, List<Region> regions) {
    public StoredSchedule {
        regions = List.copyOf(regions);
    }

    public StoredSchedule before(long endOffset) {
        List<Region> kept = regions.stream()
                .filter(region -> region.firstOffset < endOffset)
                .map(region -> region.before(endOffset))
                .toList();
        return new StoredSchedule(rule, open, cursorDueMs, cursorOffset, kept);
    }

    /// Offsets among which `count` records are delayed, none of them due before `earliestDueMs`.
    public record Region(long firstOffset, long lastOffset, long count, long earliestDueMs) {
        Region before(long endOffset) {
            long last = Math.min(lastOffset, endOffset - 1);
            return new Region(firstOffset, last, Math.min(count, last - firstOffset + 1), earliestDueMs);
        }
    }
}
