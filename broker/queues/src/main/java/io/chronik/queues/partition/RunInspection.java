package io.chronik.queues.partition;

import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.keys.KeyQueues;
import io.chronik.queues.partition.scan.DueTime;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.scan.RecordScan;
import io.chronik.queues.partition.stored.ListedRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Reads the keys and due times of runs that are in the window without them: after a load, after a change of
/// settings, and when a record has been parked. With order per key it goes by ascending offset, so that no record is
/// delivered before an earlier one of its key is known.
final class RunInspection {
    private final RunTable table;
    private final Window window;
    private final RecordLifecycle lifecycle;
    private final KeyQueues keys;

    /// False while a run may have a key that is not active yet, so that its backlog could overtake it.
    private boolean keysKnown;

    /// Keyed by offset: the keys that the loaded state has, until the log has been read.
    private final Map<Long, Long> storedKeys = new HashMap<>();

    RunInspection(RunTable table, Window window, RecordLifecycle lifecycle, KeyQueues keys, List<ListedRange> listed) {
        for (ListedRange range : listed)
            if (range.keyHash() != RecordScan.NO_KEY) storedKeys.put(range.firstOffset(), range.keyHash());
        this.table = table;
        this.window = window;
        this.lifecycle = lifecycle;
        this.keys = keys;
    }

    /// Starts again, for the present settings.
    void restart(boolean forgetKeys) {
        boolean needed = lifecycle.settings().readsRecords();
        if (forgetKeys) {
            keys.deactivateAll();
            keysKnown = false;
        }
        for (Run run : table.removeAll(RedrivenJobs.BASE, Long.MAX_VALUE)) {
            // A failed record's due time no longer matters, and it may not be readable.
            boolean isKnown = run.state() == State.ARCHIVING && run.inspected() && !forgetKeys;
            Run reset = run.withInspected(!needed || isKnown);
            if (forgetKeys) reset = reset.withKey(RecordScan.NO_KEY);
            if (reset.state() == State.BLOCKED) lifecycle.makeAvailable(reset);
            else table.add(reset);
        }
    }

    /// Looks again for the records below `endOffset` that hold back their key until some time.
    void recheckWaiting(long endOffset) {
        for (Run run : List.copyOf(table.all())) {
            boolean waits = run.state() == State.DELAYED || run.state() == State.BACKING_OFF;
            if (!waits || !run.hasKey() || run.isRedriven() || run.firstOffset() >= endOffset) continue;
            table.remove(run);
            table.add(run.withInspected(false));
        }
    }

    boolean areKeysKnown() {
        keysKnown |= isDone();
        if (keysKnown) storedKeys.clear();
        return keysKnown;
    }

    /// Apart from redriven jobs.
    boolean isDone() {
        return firstNeeded() == Long.MAX_VALUE && !lifecycle.awaitsUnknownKey();
    }

    /// Where the log must be read next, or `Long.MAX_VALUE`. Only order per key goes back before `fromOffset`.
    long nextOffset(long fromOffset) {
        if (lifecycle.awaitsUnknownKey() && fromOffset >= 0) return Long.MAX_VALUE;
        if (!lifecycle.settings().keyOrder()) return table.nextUninspected(fromOffset);
        if (fromOffset >= window.readableOffset()) return firstNeeded();
        return table.nextUninspected(fromOffset < 0 ? RedrivenJobs.BASE : 0);
    }

    /// Other keys do not wait for a record that cannot be read, if only its due time is unknown.
    private long firstNeeded() {
        long offset = table.nextUninspected(0);
        while (offset < window.readableOffset()
                && Objects.requireNonNull(table.at(offset)).hasKey()) offset = table.nextUninspected(offset + 1);
        return offset;
    }

    /// The records below `endOffset` cannot be read, so their stored keys must do.
    void useStoredKeys(long endOffset, long nowMs) {
        for (long offset = nextOffset(0); offset < endOffset && storedKeys.containsKey(offset); offset = nextOffset(0))
            onRecord(offset, storedKeys.remove(offset), DueTime.NONE, nowMs);
    }

    void inspect(LogRead read, RecordScan scan, long nowMs) {
        for (long offset = nextOffset(read.readOffset()); read.covers(offset); offset = nextOffset(read.readOffset())) {
            long endOffset = read.nextDeliverable(offset);
            if (endOffset == offset) {
                LogRead.Batch batch = read.batches().get(read.indexOf(offset));
                endOffset = scan.scan(batch, offset, (found, keyHash, dueMs) -> {
                    onRecord(found, keyHash, dueMs, nowMs);
                    return true;
                });
            }
            onNoRecords(offset, endOffset);
        }
    }

    private void onRecord(long offset, long keyHash, long dueMs, long nowMs) {
        Run run = table.at(offset);
        if (run == null || run.inspected()) return;
        Run one = table.remove(run, offset, offset).withInspected(true);
        if (lifecycle.settings().keyOrder() && !one.hasKey() && keyHash != RecordScan.NO_KEY) {
            lifecycle.activate(keyHash, offset);
            one = one.withKey(keyHash);
        }
        if (one.state() != State.READY && one.state() != State.BLOCKED) table.add(one);
        // An invalid due time has had its dead letter, and the operator wants the job delivered.
        else if (one.deliveryCount() == 0)
            lifecycle.enter(one, one.isRedriven() ? Math.max(dueMs, DueTime.NONE) : dueMs, nowMs);
        else lifecycle.makeAvailable(one);
    }

    /// The offsets in this range that are still not inspected have no record.
    private void onNoRecords(long fromOffset, long endOffset) {
        for (long offset = table.nextUninspected(fromOffset);
                offset < endOffset;
                offset = table.nextUninspected(offset)) {
            Run missing = table.remove(Objects.requireNonNull(table.at(offset)), offset, endOffset - 1)
                    .withInspected(true);
            if (missing.isAvailable()) lifecycle.finish(missing);
            else table.add(missing);
        }
    }
}
