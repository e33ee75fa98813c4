package io.chronik.queues.partition.delay;

import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.stored.DelayRule;
import io.chronik.queues.partition.stored.StoredSchedule;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The delayed records of a share partition. There is usually one schedule. When the rule changes, a new one takes
/// the new records, and the old one stays until its last record is due.
public final class DueIndex {
    private final List<Schedule> schedules = new ArrayList<>();
    private @Nullable Schedule current;

    public DueIndex(List<StoredSchedule> stored) {
        for (StoredSchedule schedule : stored) schedules.add(Schedule.load(schedule));
    }

    /// Sets the rule for the records that are read from now on.
    public void use(DelayRule rule, long nowMs) {
        if (current == null || !current.isOpenFor(rule, nowMs)) {
            if (schedules.isEmpty() || !schedules.getLast().isOpenFor(rule, nowMs)) {
                close();
                schedules.add(new Schedule(rule, nowMs));
            }
            current = schedules.getLast();
        }
        current.catchUp(nowMs);
    }

    /// Records are read without a rule from now on.
    public void close() {
        current = null;
        schedules.forEach(Schedule::close);
        dropEmpty();
    }

    /// Whether a newly read record must be [added][#add], even if it is due by now.
    public boolean claims(long offset, long keyHash, long dueMs) {
        return current != null && current.claims(offset, keyHash, dueMs);
    }

    /// Adds a record that the index claims. Offsets ascend.
    public void add(long offset, long dueMs) {
        schedules.getLast().add(offset, dueMs);
    }

    public boolean mayHaveKeys() {
        for (Schedule schedule : schedules) if (schedule.includesKeyed()) return true;
        return false;
    }

    /// When [#takeDue] has a record next, or `Long.MAX_VALUE`.
    public long nextDueMs() {
        long dueMs = Long.MAX_VALUE;
        for (Schedule schedule : schedules) dueMs = Math.min(dueMs, schedule.nextDueMs());
        return dueMs;
    }

    /// Removes the earliest record if it is due at `nowMs`, and returns its offset. Otherwise returns -1.
    public long takeDue(long nowMs) {
        long dueMs = nextDueMs();
        if (dueMs == Long.MAX_VALUE || dueMs > nowMs) return -1;
        int index = 0;
        while (schedules.get(index).nextDueMs() != dueMs) index++;
        long offset = schedules.get(index).take();
        dropEmpty();
        return offset;
    }

    /// Returns how many records it has removed.
    public long removeBelow(long offset) {
        long removed = 0;
        for (Schedule schedule : schedules) removed += schedule.removeBelow(offset);
        dropEmpty();
        return removed;
    }

    /// Gives the records below `offset`, which cannot be read, schedules of their own, so that they hold back no
    /// others.
    ///
    /// @param evenIfRestored whether those that are in memory must wait until they have been read again
    public void setAside(long offset, boolean evenIfRestored) {
        for (int i = schedules.size() - 1; i >= 0; i--) {
            Schedule schedule = schedules.get(i);
            if (schedule.straddles(offset) && (evenIfRestored || !schedule.isRestored()))
                schedules.add(i, schedule.split(offset));
        }
        dropEmpty();
    }

    /// Where the log must be read to restore the index, from `fromOffset` on, or -1.
    public long restoreOffset(long fromOffset) {
        for (Schedule schedule : schedules) {
            long offset = schedule.restoreOffset();
            if (offset >= fromOffset) return offset;
        }
        return -1;
    }

    public void restore(LogRead read) {
        for (Schedule schedule : schedules) schedule.restore(read);
        dropEmpty();
    }

    /// A lower bound of the delayed offsets, or `Long.MAX_VALUE`.
    public long firstOffset() {
        long first = Long.MAX_VALUE;
        for (Schedule schedule : schedules) first = Math.min(first, schedule.firstOffset());
        return first;
    }

    public long count() {
        long count = 0;
        for (Schedule schedule : schedules) count += schedule.count();
        return count;
    }

    /// How many of the restored records are due.
    public long countDue(long nowMs) {
        return schedules.stream()
                .mapToLong(schedule -> schedule.countDue(nowMs))
                .sum();
    }

    public long heapBytes() {
        long bytes = 0;
        for (Schedule schedule : schedules) bytes += schedule.heapBytes();
        return bytes;
    }

    public List<StoredSchedule> stored() {
        if (schedules.isEmpty()) return List.of();
        return schedules.stream()
                .filter(schedule -> !schedule.isEmpty())
                .map(Schedule::stored)
                .toList();
    }

    private void dropEmpty() {
        schedules.removeIf(schedule -> schedule.isEmpty() && !schedule.equals(current));
    }
}
