package io.chronik.queues.partition;

import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.delay.DueIndex;
import io.chronik.queues.partition.keys.KeyQueues;
import io.chronik.queues.partition.scan.RecordScan;
import java.util.function.Predicate;

/// Ends the waits whose time or turn has come: locks, back-offs, delays, and the wait behind a key. Records that
/// enter the window this way take its room before unread ones do.
record Waits(
        RunTable table, RecordLifecycle lifecycle, Window window, DueIndex dueIndex, KeyQueues keys, Journal journal) {
    /// Returns how many records have lost their lock.
    long expireLocks(long nowMs) {
        long count = 0;
        for (Run run = table.expired(State.ACQUIRED, nowMs); run != null; run = table.expired(State.ACQUIRED, nowMs)) {
            table.remove(run);
            lifecycle.retry(run, nowMs);
            count += run.count();
        }
        return count;
    }

    /// Gives back `lostMs` to the locks of some members, up to their full duration.
    void extendLocks(Predicate<String> members, long lostMs, long nowMs) {
        long latestMs = nowMs + lifecycle.settings().lockDurationMs();
        for (Run run : table.removeHeld(members)) {
            long deadlineMs = Math.max(run.deadlineMs(), Math.min(latestMs, run.deadlineMs() + lostMs));
            table.add(run.in(State.ACQUIRED, deadlineMs));
        }
    }

    void endBackoffs(long nowMs) {
        while (endWait(State.BACKING_OFF, nowMs)) {}
    }

    /// With delays turned off, every delayed record is due.
    void endDelays(long nowMs) {
        QueueSettings settings = lifecycle.settings();
        while (mayEndDelay() && endWait(State.DELAYED, nowMs)) {}
        long dueMs = settings.delay().enabled() ? nowMs : Long.MAX_VALUE;
        boolean needsKeys = settings.keyOrder() && dueIndex.mayHaveKeys();
        while (hasRoom()) {
            long offset = dueIndex.takeDue(dueMs);
            if (offset < 0) return;
            unpark(offset, RecordScan.NO_KEY, !needsKeys);
        }
    }

    void promoteBacklogs() {
        QueueSettings settings = lifecycle.settings();
        while (hasRoom()) {
            KeyQueues.Promoted next = keys.promote();
            if (next == null) return;
            if (settings.keyOrder()) keys.activate(next.keyHash(), next.offset(), false);
            long keyHash = settings.keyOrder() ? next.keyHash() : RecordScan.NO_KEY;
            unpark(next.offset(), keyHash, !settings.delay().enabled());
        }
    }

    /// When the next back-off or delay ends, or `Long.MAX_VALUE`.
    private long nextDueMs() {
        long delayedMs = Math.min(table.nextDeadlineMs(State.DELAYED), dueIndex.nextDueMs());
        return Math.min(delayedMs, table.nextDeadlineMs(State.BACKING_OFF));
    }

    /// A delay cannot end while the window is full.
    long nextDeadlineMs() {
        long dueMs = hasRoom() ? nextDueMs() : table.nextDeadlineMs(State.BACKING_OFF);
        if (mayEndDelay()) dueMs = Math.min(dueMs, table.nextDeadlineMs(State.DELAYED));
        return Math.min(dueMs, table.nextDeadlineMs(State.ACQUIRED));
    }

    private boolean endWait(State state, long nowMs) {
        Run run = table.expired(state, nowMs);
        if (run == null) return false;
        table.remove(run);
        lifecycle.makeAvailable(run);
        return true;
    }

    /// Kafka's ranges call a parked record finished, so it stays listed until it is.
    private void unpark(long offset, long keyHash, boolean inspected) {
        Run run = Run.ready(offset, offset).asListed().withKey(keyHash).withInspected(inspected);
        journal.note(run);
        lifecycle.makeAvailable(run);
    }

    /// A redriven job takes no room, and one that cannot be read none of the second window.
    private boolean mayEndDelay() {
        Run first = table.expired(State.DELAYED, Long.MAX_VALUE);
        if (first == null || first.isRedriven()) return first != null;
        return first.firstOffset() < window.readableOffset() ? window.room(lifecycle.settings()) > 0 : hasRoom();
    }

    private boolean hasRoom() {
        return window.roomToUnpark(lifecycle.settings()) > 0;
    }
}
