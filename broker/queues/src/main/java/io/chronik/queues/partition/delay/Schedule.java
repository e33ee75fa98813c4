package io.chronik.queues.partition.delay;

import io.chronik.queues.partition.delay.Regions.Region;
import io.chronik.queues.partition.ranges.OffsetHeap;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.scan.RecordScan;
import io.chronik.queues.partition.stored.DelayRule;
import io.chronik.queues.partition.stored.StoredSchedule;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The records that were delayed under one rule. They leave in the order of due time and offset, so a cursor that
/// only rises separates those that have left from those that have not.
final class Schedule {
    private static final long MAX_CLOCK_SKEW_MS = 10_000;

    private final DelayRule rule;
    private final OffsetHeap heap = new OffsetHeap();
    private final Regions regions = new Regions();
    private boolean open = true;
    private long cursorDueMs;
    private long cursorOffset = Long.MAX_VALUE;

    Schedule(DelayRule rule, long nowMs) {
        this.rule = rule;
        this.cursorDueMs = nowMs;
    }

    static Schedule load(StoredSchedule stored) {
        Schedule schedule = new Schedule(stored.rule(), stored.cursorDueMs());
        schedule.open = stored.open();
        schedule.cursorOffset = stored.cursorOffset();
        stored.regions().forEach(schedule.regions::load);
        return schedule;
    }

    /// After the clock has been set back, the cursor lies in the future, and would keep records out of the heap.
    boolean isOpenFor(DelayRule current, long nowMs) {
        return open && rule.equals(current) && cursorDueMs <= nowMs + MAX_CLOCK_SKEW_MS;
    }

    boolean includesKeyed() {
        return rule.includesKeyed();
    }

    void close() {
        open = false;
    }

    /// Whether a record would be found again by [#restore], and therefore must be added.
    boolean claims(long offset, long keyHash, long dueMs) {
        if (dueMs < 0 || (keyHash != RecordScan.NO_KEY && !rule.includesKeyed())) return false;
        return dueMs > cursorDueMs || (dueMs == cursorDueMs && offset > cursorOffset);
    }

    void add(long offset, long dueMs) {
        heap.add(dueMs, offset);
        regions.add(offset, dueMs);
    }

    /// The due time of the next record. `Long.MAX_VALUE` if there is none, or if an earlier one may not be restored.
    long nextDueMs() {
        return heap.firstRank() < unrestoredDueMs() ? heap.firstRank() : Long.MAX_VALUE;
    }

    /// Removes the next record, and returns its offset.
    long take() {
        cursorDueMs = heap.firstRank();
        cursorOffset = heap.firstOffset();
        heap.removeFirst();
        regions.remove(cursorOffset);
        return cursorOffset;
    }

    /// Moves the cursor as far towards now as it can go, so that a record that is due on arrival bypasses the heap.
    void catchUp(long nowMs) {
        long passedMs = Math.min(nowMs, Math.min(heap.firstRank(), unrestoredDueMs()) - 1);
        if (passedMs < cursorDueMs) return;
        cursorDueMs = passedMs;
        cursorOffset = Long.MAX_VALUE;
    }

    /// Returns how many records it has removed.
    long removeBelow(long offset) {
        if (firstOffset() >= offset) return 0;
        int before = heap.size();
        heap.removeBelow(offset, regions::remove);
        return before - heap.size() + regions.skipBelow(offset);
    }

    /// Whether records below `offset` could hold back others.
    boolean straddles(long offset) {
        return firstOffset() < offset && (open || regions.all().getLast().lastOffset >= offset);
    }

    /// Moves the records below `offset` to a closed schedule, which has yet to restore them.
    Schedule split(long offset) {
        Schedule earlier = load(stored().before(offset));
        earlier.close();
        removeBelow(offset);
        return earlier;
    }

    long countDue(long nowMs) {
        return heap.countUpTo(nowMs);
    }

    /// Where to read next, or -1. The region that may be due first is read first.
    long restoreOffset() {
        Region urgent = mostUrgentUnrestored();
        return urgent == null ? -1 : urgent.restoreOffset;
    }

    void restore(LogRead read) {
        for (Region region : regions.all()) {
            if (read.covers(region.restoreOffset)) restore(region, read);
        }
        regions.dropEmpty();
    }

    private void restore(Region region, LogRead read) {
        RecordScan scan = RecordScan.ofDueTimes(rule.header(), rule.maxDelayMs(), rule.forms(), !rule.includesKeyed());
        List<LogRead.Batch> batches = read.batches();
        for (LogRead.Batch batch : batches.subList(read.indexOf(region.restoreOffset), batches.size())) {
            if (batch.baseOffset() > region.lastOffset) break;
            if (!batch.deliverable()) continue;
            scan.scan(batch, region.restoreOffset, (offset, keyHash, dueMs) -> {
                if (offset > region.lastOffset) return false;
                if (claims(offset, keyHash, dueMs)) {
                    heap.add(dueMs, offset);
                    region.indexed++;
                    region.unrestored = Math.max(0, region.unrestored - 1);
                }
                return true;
            });
        }
        region.restoredUpTo(read.endOffset());
    }

    boolean isRestored() {
        return mostUrgentUnrestored() == null;
    }

    private long unrestoredDueMs() {
        Region urgent = mostUrgentUnrestored();
        return urgent == null ? Long.MAX_VALUE : urgent.earliestDueMs;
    }

    private @Nullable Region mostUrgentUnrestored() {
        Region urgent = null;
        for (Region region : regions.all()) {
            if (!region.isRestored() && (urgent == null || region.earliestDueMs < urgent.earliestDueMs)) {
                urgent = region;
            }
        }
        return urgent;
    }

    boolean isEmpty() {
        return regions.all().isEmpty();
    }

    /// A lower bound of its offsets, or `Long.MAX_VALUE`.
    long firstOffset() {
        return isEmpty() ? Long.MAX_VALUE : regions.all().getFirst().firstOffset;
    }

    long count() {
        long count = 0;
        for (Region region : regions.all()) count += region.indexed + region.unrestored;
        return count;
    }

    long heapBytes() {
        return heap.heapBytes() + 64L * regions.all().size();
    }

    StoredSchedule stored() {
        List<StoredSchedule.Region> stored = new ArrayList<>();
        for (Region region : regions.all()) {
            long count = region.indexed + region.unrestored;
            stored.add(new StoredSchedule.Region(region.firstOffset, region.lastOffset, count, region.earliestDueMs));
        }
        return new StoredSchedule(rule, open, cursorDueMs, cursorOffset, stored);
    }
}
