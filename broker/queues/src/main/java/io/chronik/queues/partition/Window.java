package io.chronik.queues.partition;

import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.SharePartitionStatus.Stall;
import io.chronik.queues.partition.delay.DueIndex;
import io.chronik.queues.partition.keys.KeyQueues;

/// How far the log has been read, and whether there is room to read on.
///
/// Every offset below the end offset is in one of three places: in a run of the table; *parked* in the due index or in
/// the backlog of a key; or nowhere, which means finished.
final class Window {
    private final RunTable table;
    private final DueIndex dueIndex;
    private final KeyQueues keys;
    private final Journal journal;
    private long endOffset;
    private long logStartOffset;
    private boolean memoryAvailable = true;
    private long readableOffset;

    /// Whether the record at the end offset is known to need parking.
    private boolean nextNeedsParking;

    /// When that record is due, or `Long.MAX_VALUE`.
    private long nextDueMs = Long.MAX_VALUE;

    Window(RunTable table, DueIndex dueIndex, KeyQueues keys, Journal journal, long endOffset) {
        this.table = table;
        this.dueIndex = dueIndex;
        this.keys = keys;
        this.journal = journal;
        this.endOffset = endOffset;
    }

    /// No record below it is unfinished.
    long startOffset() {
        return Math.min(Math.min(endOffset, table.firstOffset()), Math.min(dueIndex.firstOffset(), keys.firstOffset()));
    }

    long endOffset() {
        return endOffset;
    }

    long logStartOffset() {
        return logStartOffset;
    }

    long finishedCount() {
        return endOffset - startOffset() - table.count() - parkedCount();
    }

    /// The offsets up to `offset`, exclusive, have been put into runs or parked.
    void extendTo(long offset) {
        endOffset = offset;
        nextNeedsParking = false;
    }

    /// The offsets up to `offset`, exclusive, have no record to deliver.
    void skipTo(long offset) {
        if (offset <= endOffset) return;
        journal.note(endOffset, offset - 1);
        journal.requestWrite();
        extendTo(offset);
    }

    void onLogStart(long offset) {
        logStartOffset = offset;
        skipTo(offset);
    }

    /// @param dueMs `Long.MAX_VALUE` unless the record is delayed
    void onParkingRefused(long dueMs) {
        nextNeedsParking = true;
        nextDueMs = dueMs;
    }

    /// The next record may no longer need parking, because its key is free or the settings have changed.
    void reconsiderNext() {
        nextNeedsParking = false;
    }

    void advance(long nowMs) {
        if (nowMs >= nextDueMs) reconsiderNext();
    }

    void setMemoryAvailable(boolean available) {
        memoryAvailable = available;
    }

    boolean isMemoryAvailable() {
        return memoryAvailable;
    }

    long readableOffset() {
        return readableOffset;
    }

    void setReadableOffset(long offset) {
        readableOffset = offset;
    }

    /// How many more records may become ready. Those that wait for a due time or a key are not counted: they could
    /// fill the window while the record that they wait for needs room.
    long room(QueueSettings settings) {
        long outside = table.count(State.DELAYED) + table.count(State.BLOCKED);
        return settings.maxRecordLocks() - (table.count() - outside);
    }

    /// Records that cannot be read leave their room to others, up to a second window.
    long roomToUnpark(QueueSettings settings) {
        long room = room(settings);
        return room > 0 ? room : room + Math.min(unreadableCount(), settings.maxRecordLocks());
    }

    /// How many records beyond the end offset may enter the window.
    long roomToRead(QueueSettings settings) {
        return limitReached(settings) == Stall.NONE ? roomInWindow(settings) : 0;
    }

    long roomToPark(QueueSettings settings) {
        return memoryAvailable ? settings.limits().parkedRecords() - parkedCount() : 0;
    }

    /// @param hasParked whether parked records may wait for room
    Stall stall(QueueSettings settings, boolean hasUnread, boolean hasParked) {
        if (journal.isStarting()) return Stall.NONE;
        if (hasUnread && limitReached(settings) != Stall.NONE) return limitReached(settings);
        boolean isFull = (hasUnread && roomInWindow(settings) <= 0) || (hasParked && roomToUnpark(settings) <= 0);
        if (!isFull) return Stall.NONE;
        long moving = table.count(State.READY) + table.count(State.ACQUIRED);
        long backingOff = table.count(State.BACKING_OFF);
        long archiving = table.count(State.ARCHIVING);
        if (archiving > Math.max(moving, backingOff)) return Stall.DEAD_LETTERS;
        return backingOff > moving ? Stall.BACKING_OFF : Stall.WINDOW_FULL;
    }

    private Stall limitReached(QueueSettings settings) {
        if (journal.isBehind(settings.maxRecordLocks())) return Stall.STATE_WRITES;
        if (nextNeedsParking && roomToPark(settings) <= 0) return Stall.PARKED_LIMIT;
        return table.count(State.DELAYED) >= settings.limits().delayedKeys() ? Stall.DELAYED_KEYS_LIMIT : Stall.NONE;
    }

    private long roomInWindow(QueueSettings settings) {
        return switch (settings.window()) {
            case RECORDS -> room(settings) + unreadableCount();
            case OFFSETS -> settings.maxRecordLocks() - (endOffset - startOffset());
        };
    }

    /// Unreadable records leave their room to new records.
    private long unreadableCount() {
        if (readableOffset == 0) return 0;
        return table.overlapping(0, readableOffset - 1).stream()
                .filter(run -> run.state() == State.READY || run.state() == State.ARCHIVING)
                .mapToLong(run -> Math.min(run.lastOffset() + 1, readableOffset) - run.firstOffset())
                .sum();
    }

    private long parkedCount() {
        return dueIndex.count() + keys.backlogCount();
    }
}
