package io.chronik.simulator.queues.model;

import io.chronik.queues.partition.stored.ListedRange;
import io.chronik.queues.partition.stored.StateExtension;
import io.chronik.queues.partition.stored.StoredBacklog;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredSchedule;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One load of a share partition by a leader, and the state that this leader has read and asked to store since.
final class Tenure {
    final ModelPartition generation;
    final int leaderEpoch;

    /// Counts the loads of this partition by this process.
    final int number;

    /// When its last write was confirmed. Null while one is in flight, or has failed.
    @Nullable
    Moment atRestSince;

    private final BitSet finishedInRanges = new BitSet();
    private StateExtension extension = StateExtension.NONE;

    Tenure(ModelPartition generation, int leaderEpoch, int number) {
        this.generation = generation;
        this.leaderEpoch = leaderEpoch;
        this.number = number;
    }

    void add(long startOffset, List<StoredRange> ranges, StateExtension update) {
        finishedInRanges.set(0, (int) Math.max(0, startOffset));
        for (StoredRange range : ranges) {
            if (range.isFinished()) finishedInRanges.set((int) range.firstOffset(), (int) range.lastOffset() + 1);
        }
        extension = extension.merge(update);
    }

    /// Whether the state calls `record` finished, or says why it waits.
    boolean knows(ModelRecord record) {
        return finishedInRanges.get((int) record.offset);
    }

    /// Whether `record` is finished, unless it waits in a backlog or a schedule.
    boolean hasLeftWindow(ModelRecord record) {
        if (!finishedInRanges.get((int) record.offset)) return false;
        for (ListedRange range : extension.listed()) {
            if (record.isBetween(range.firstOffset(), range.lastOffset())) return false;
        }
        return true;
    }

    /// Whether the next leader would certainly not deliver `record`.
    boolean hasFinished(ModelRecord record) {
        if (!hasLeftWindow(record)) return false;
        for (StoredBacklog backlog : extension.backlogs()) {
            if (record.content.key() != null && record.isBetween(backlog.firstOffset(), backlog.lastOffset()))
                return false;
        }
        return extension.schedules().stream().noneMatch(schedule -> mayWait(record, schedule));
    }

    /// Whether a backlog or a schedule begins below `record`, and so can still grow to include it.
    boolean hasWaitingRecordBefore(ModelRecord record) {
        return extension.backlogs().stream().anyMatch(backlog -> backlog.firstOffset() < record.offset)
                || extension.schedules().stream()
                        .flatMap(schedule -> schedule.regions().stream())
                        .anyMatch(region -> region.firstOffset() < record.offset);
    }

    private static boolean mayWait(ModelRecord record, StoredSchedule schedule) {
        long dueMs = record.content.dueMs();
        boolean afterCursor = dueMs > schedule.cursorDueMs()
                || (dueMs == schedule.cursorDueMs() && record.offset > schedule.cursorOffset());
        return dueMs >= 0
                && afterCursor
                && schedule.regions().stream()
                        .anyMatch(region -> record.isBetween(region.firstOffset(), region.lastOffset()));
    }
}
